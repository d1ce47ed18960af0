import { defineConfig } from 'vitest/config'

const testTimeout = 60_000
const hookTimeout = testTimeout
/**
 * Crashes, services that come and go, one model taken through every command, what compiles, bundles or publishes the whole package,
 * and the longest runs: minutes that only CI takes (CI=true), so that all others take less than three.
 */
const forCi = [
  'analysis/fit/fit-laws',
  'analysis/report/report',
  'bench/{coverage/coverage,formulas/bundled,mutants/trial}',
  'cli/commands/study/{code-executors,input-files,interruption,kill,measured,real-sweep,redis,redis-trouble,slurm,watch}',
  'cli/commands/evidence/{again,repeatable}',
  'cli/commands/explore/find-shown',
  'cli/commands/fit/{calibrate,study-lines}',
  'cli/commands/results/results-commands',
  'cli/commands/models/{new-model,own-models}',
  'cli/{dotted-names,in-a-browser,main,own-code}',
  'examples/examples',
  'experiments/cheapest/search',
  'experiments/explorer/watch/watched-run',
  'experiments/limit/find-limit',
  'experiments/lint/{lint,missed-theory}',
  'experiments/own-code/protocols/llm/{retry-presets,sdks}',
  'experiments/own-code/protocols/redis/{node-redis,real-server}',
  'experiments/own-code/network/servers',
  'experiments/own-code/runtime/leaks',
  'experiments/precision/study-sampler',
  'experiments/programs/on-page',
  'experiments/rare/splitting/split',
  'experiments/real/real-run',
  'experiments/revision/checkout',
  'experiments/store/stored-ids',
  'experiments/study/files/lessons',
  'tools/publish',
]
const exclude = process.env['CI'] === undefined ? forCi.map((test) => `${test}.test.ts`) : []

export default defineConfig({
  test: {
    // One less than there are cores, the default, would leave half of a machine of two idle.
    maxWorkers: '100%',
    include: ['{engine,models,analysis,experiments,cli,bench,tools,examples,.ci}/**/*.test.ts'],
    exclude,
    // Files share a process: what one of them changes there, it puts back. Loading all again for each took longer than the tests.
    isolate: false,
    // Node imports the sources itself, which is faster; `vi.mock` is not available.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    execArgv: ['--import', new URL('.ci/compile-on-import.js', import.meta.url).href, '--disable-warning=DEP0205'],
    testTimeout,
    hookTimeout,
  },
})
