// Says which steps of .ci/run a change can reach, and which tests. `node .ci/changed.js REV` prints the steps in one line and
// the paths of the tests in the next. It follows the order of the folders (docs/architecture.md), and errs on the side of more.
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

/** The folders that import each folder, directly or through others. */
const afterCli = ['cli', 'extensions', 'bench', 'tools', 'examples']
const afterAnalysis = ['experiments', ...afterCli]
const everything = ['engine', 'models', 'analysis', ...afterAnalysis]

/** The tests in `models/` and `analysis/` that import a later folder. */
const importersOf = (folders) =>
  git('grep', '-lE', `\\.\\./(${folders})/`, '--', 'models/*.test.ts', 'analysis/*.test.ts')

/** The tests that an extension can reach. The core's run its commands, the explorer imports it, and those of `import` run `plan` and `limit`. */
const afterExtension = (path) => [
  ...importersOf('experiments|extensions'),
  ...afterAnalysis.filter((folder) => folder !== 'extensions'),
  path.split('/', 2).join('/'),
  'extensions/explorer',
  ...(path.startsWith('extensions/capacity/') ? ['extensions/import'] : []),
]

const ofSource = ['types', 'lint']
const ofCommands = [...ofSource, 'install', 'browser', 'reproduce', 'services', 'claims']
const ofAll = [...ofCommands, 'api', 'gate']

/** The first rule that matches a path gives its steps and its tests. */
const rules = [
  [/\.browser\.test\.ts$/, [...ofSource, 'browser'], []],
  [/\.test\.ts$/, ofSource, (path) => [path]],
  [/^docs\/|\.md$/, ['api', 'install', 'browser'], (_, readersOfPages) => readersOfPages()],
  [/^results\//, ['reproduce', 'browser'], ['analysis', 'experiments', ...afterCli]],
  [/^examples\//, [...ofSource, 'install', 'browser'], afterAnalysis],
  [/^extensions\/explorer\/web\//, [...ofSource, 'install', 'browser'], ['extensions/explorer', 'tools']],
  [/^extensions\/\w+\//, [...ofCommands, 'api'], afterExtension],
  [/^bench\//, [...ofSource, 'gate', 'services'], ['bench', 'tools', 'cli/samples.test.ts']],
  [/^cli\//, ofCommands, afterCli],
  [
    /^experiments\//,
    [...ofCommands, 'api'],
    () => [...importersOf('experiments|extensions'), 'models/framework/catalogue', ...afterAnalysis],
  ],
  [
    /^analysis\//,
    [...ofCommands, 'api'],
    () => [...importersOf('analysis|experiments'), 'analysis', 'models/framework/catalogue', ...afterAnalysis],
  ],
  [/^/, ofAll, everything],
]

/**
 * The steps and the tests that some changed files can reach. The quick tests, which have the rules of the project, always run.
 * @param readersOfPages lists the test files that read the docs
 */
export function reachedBy(paths, readersOfPages) {
  const steps = new Set(['quick'])
  const tests = new Set()
  for (const path of paths) {
    const [, own, ofTests] = rules.find(([pattern]) => pattern.test(path))
    for (const step of own) steps.add(step)
    for (const test of Array.isArray(ofTests) ? ofTests : ofTests(path, readersOfPages)) tests.add(test)
  }
  if (tests.size > 0) steps.add('tests')
  return { steps: [...steps], tests: [...tests] }
}

const git = (...words) => execFileSync('git', words, { encoding: 'utf8' }).split('\n').filter(Boolean)

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const deleted = git('diff', '--name-only', '--no-renames', '--diff-filter=D', process.argv[2], '--', '*.test.ts')
  const changed = git('diff', '--name-only', '--no-renames', process.argv[2], '--').filter(
    (one) => !deleted.includes(one),
  )
  const added = git('ls-files', '--others', '--exclude-standard')
  const readers = () => git('grep', '-lE', String.raw`\.md\b|docs/|samples/`, '--', '*.test.ts', ':!*.browser.test.ts')
  const { steps, tests } = reachedBy([...changed, ...added], readers)
  console.log(`${steps.join(' ')}\n${tests.join(' ')}`)
}
