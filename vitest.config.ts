import { defineConfig } from 'vitest/config'

const isCI = process.env['CI'] !== undefined

/**
 * The suffix of a file chooses its tier. `*.long.test.ts` runs only with CI=true, which keeps `npm test`
 * short. `*.browser.test.ts` needs the built explorer and Chromium: `npm run test:web` runs it.
 */
const exclude = ['**/*.browser.test.ts', ...(isCI ? [] : ['**/*.long.test.ts'])]

/**
 * Saves a sixth of the processor time of short tests. V8 spends less on optimising code that is soon done with, and collects garbage less often, and
 * in one thread: all cores are busy.
 */
const forShortTests = [
  // Later versions refuse this option.
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=200000'] : []),
  '--max-inlined-bytecode-size-cumulative=200',
  '--no-turbo-loop-peeling',
  '--single-threaded-gc',
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--initial-old-space-size=1500',
]

/** Node parses extra certificates at each start, and no short test needs them. */
const forShortProcesses = { NODE_EXTRA_CA_CERTS: '' }

const shared = {
  // One less than there are cores, the default, would leave half of a machine of two idle.
  maxWorkers: '100%',
  // Files share a process: what one of them changes there, it puts back. Loading all again for each took longer than the tests.
  isolate: false,
  // Node imports the sources itself, which is faster; `vi.mock` is not available.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [
    '--import',
    new URL('.ci/compile-on-import.js', import.meta.url).href,
    '--disable-warning=DEP0205',
    ...(isCI ? [] : forShortTests),
  ],
  // Every run of a model ends by checking its invariants: see models/contract/model/audit.ts.
  env: { MEANWHILE_AUDIT: '1', ...(!isCI && forShortProcesses) },
  tags: [{ name: 'long', description: 'An end-to-end case of the long tier, in a file of quick tests.', skip: !isCI }],
  testTimeout: 60_000,
  hookTimeout: 60_000,
}

const include = ['{engine,models,runtime,analysis,experiments,cli,bench,tools,examples,web,.ci}/**/*.test.ts']

/** Its commands use all cores, so it runs after the other files. */
const examples = 'examples/examples.long.test.ts'

export default defineConfig({
  test: {
    projects: [
      { test: { ...shared, name: 'tests', include, exclude: [...exclude, examples] } },
      { test: { ...shared, name: 'examples', include: [examples], exclude, sequence: { groupOrder: 1 } } },
    ],
  },
})
