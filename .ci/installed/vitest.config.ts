import { defineConfig } from 'vitest/config'

// What takes a real installation, and minutes: apart from the other tests, which CI runs first.
export default defineConfig({
  test: {
    include: ['.ci/installed/*.check.ts'],
    setupFiles: ['.ci/process-limits.ts'],
    // Installations wait for the network and the disk more than for a processor.
    maxWorkers: 2,
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
})
