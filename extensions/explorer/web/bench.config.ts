import { defineConfig } from 'vitest/config'

/**
 * The benchmarks of the explorer (`npm run bench -- web`). They are separate, so that no test depends on machine speed.
 */
export default defineConfig({
  test: { root: import.meta.dirname, include: ['*.bench.ts'], testTimeout: 600_000 },
})
