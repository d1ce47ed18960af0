import { defineConfig } from 'vitest/config'

/** The explorer in a real browser: a suite of its own, for it takes the built page, Chromium and Firefox. */
export default defineConfig({
  test: {
    root: import.meta.dirname,
    include: ['**/*.browser.test.ts'],
    // The files that a worker runs share its browser, its server and the models that it has loaded.
    isolate: false,
    setupFiles: ['../../../.ci/process-limits.ts'],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000 } },
  },
})
