// Runs the examples of the help and the fixed commands of messages, in one folder. Add here what a new one needs.
import { cpSync, globSync, readFileSync, rmSync } from 'node:fs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { quickstartStudies } from '../experiments/run/sweep/quickstart.ts'
import { linkTo } from '../experiments/study/study-link.ts'
import { installedCopy } from './testing/installed-copy.ts'
import { proposalFiles } from './testing/proposals.ts'
import { examples, inMessages } from './testing/proposed-commands.ts'
import { runHere } from './testing/run-here.ts'
import { wordsOf } from '../tools/samples/words.ts'
import { type RedisServer, startRedis } from './testing/servers.ts'
import { shellOf } from './testing/shell.ts'

const shop = `title: Shop
system:
  clients: { part: open-clients, rate: 20/s, calls: web }
  web: { part: station, servers: 2, work: exponential(10ms), calls: db }
  db: { part: station, work: exponential(1ms) }
run: { warmUp: 1s, horizon: 10s, replications: 3 }
measure: [clients.meanLatency, clients.p99Latency]
`
const queue = `title: Queue
model: queueing/mmc
fix: { arrivalRate: 2 }
run: { warmUp: 10s, horizon: 100s, replications: 3 }
measure: [meanWait]
`
const claims = 'claims: [{ claim: The wait is short., expect: meanWait < 1min }]\n'
const validation = (expected: string): string =>
  `export default [{ claim: 'It works.', source: 'made up', parameters: {}, expected: { ${expected} },
  run: { warmUp: 20, horizon: 60, replications: 5 } }]`
const requests = Array.from({ length: 600 }, (_, i) => [1.7e9 + i / 10 + ((37 * i) % 100) / 1000, 5 + ((41 * i) % 100)])
/** The user's files, and small ones in place of the bundled studies and claims. */
const files = {
  'package.json': '{ "type": "module" }',
  'shop.yaml': `${shop}vary: { clients.rate: [20/s, 50/s] }
charts: [{ id: a, kind: line, x: clients.rate, y: clients.meanLatency }]`,
  'my-system.yaml': shop,
  '../experiments/studies/queueing/mmc.yaml': `${queue}${claims}vary: { servers: [10, 11] }
charts: [{ id: wait, kind: line, x: servers, y: meanWait }]`,
  '../experiments/studies/systems/rolling-deploy.yaml': shop,
  'my-study.yaml': queue + claims,
  '../experiments/studies/threads/thread-pool.yaml': `title: Pool
model: threads/thread-pool
vary: { threads: [1, 8] }
run: { warmUp: 0s, horizon: 1s }`,
  '../dist/models/queueing/mmc/validation.js': validation('utilisation: 0.8'),
  '../dist/models/parts/bulkhead/validation.js': validation("'clients.success': 1"),
  'fifo.yaml': 'title: Fifo\nmodel: queueing/priority\nrun: { warmUp: 10s, horizon: 100s, replications: 3 }',
  'mine.yaml': queue,
  'study.yaml': queue,
  'claims.yaml': claims,
  'checkout.yaml': proposalFiles['my code.yaml'],
  'web.js': proposalFiles['web.js'],
  'test.csv': proposalFiles['my test.csv'],
  'load-test.csv': proposalFiles['my test.csv'],
  'pods.csv': 'time,pod,cpu\n2025-01-01T00:00:05Z,web,200m\n2025-01-01T00:00:10Z,web,200m',
  'k8s/web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec: { replicas: 1, template: { spec: { containers: [{ name: web, resources: { limits: { cpu: 2 } } }] } } }`,
  'requests.csv': ['time,latency', ...requests.slice(0, 30)].join('\n'),
  'access.log': requests
    .map(([time, latency]) => JSON.stringify({ time, status: 200, latency_ms: latency }))
    .join('\n'),
}

const copy = installedCopy()
const shell = shellOf(copy)
const before = process.cwd()
let redis: RedisServer
const firstRun = (): string => /\n(\w+),/.exec(readFileSync('results/my-system/runs.csv', 'utf8'))![1]!

/** What a reader would put in place of a placeholder, then what keeps a command short and within the folder. */
const fills: readonly (readonly [from: string | RegExp, to: string | (() => string)])[] = [
  ['3f9a12', firstRun],
  ['redis://head-node:6379', () => redis.url],
  [/'LINK'|'http.*#study=\.\.\.'/, `'http://127.0.0.1:6326/${linkTo(shop)}'`],
  ['--measured ... --unknown ...', '--measured test.csv --unknown web.work'],
  ['STUDY', 'checkout.yaml'],
  ['<results>', 'results/mine'],
  ['$(git rev-parse HEAD)', 'abc'],
  ['shop/web', 'shop/tills'],
  ['--requests requests.csv', '--requests simulated.csv'],
  ['/tmp/', 'tmp/'],
  ['reproduce .', 'reproduce results/mine'],
  ['export --long', 'export results/mine --long'],
  ['run --trace instead', 'run queueing/mmc --horizon 510 --trace mmc.json'],
  ['mmc --y p99Wait', 'mmc --y meanWait'],
  ['export results/threads/thread-pool', 'export results/threads/pool'],
  ['run --trace-code', 'run checkout.yaml --trace-code'],
  [/limit --until$/, "limit queueing/mmc --vary arrivalRate --until 'meanWait <= 100ms'"],
  ['to repeat the outdated ones', 'mine.yaml'],
  [' runs with your files', ''],
  [' | source', ''],
  ['traces.json --out shop.yaml', 'traces.json --out traced.yaml'],
  [/^meanwhile new policy/, 'rm -f my-policy.*; $&'],
  ['--out shop.yaml', '--out found.yaml'],
  ['--budget 10min', '--budget 1s'],
  ['--for 10min', '--for 10s'],
  ['--horizon 2h', '--horizon 510'],
  ['--horizon 20000', '--horizon 200'],
  ['--to 40', '--to 25'],
  ['database.inside --to 200', 'web.inside --to 5'],
  [/(?:run|limit|best) queueing\/mmc(?!.*--horizon).*/, '$& --warm-up 10 --horizon 60'],
  [/(?:warm-up|long-run) queueing\/mmc$/, '$& --horizon 200'],
  [/long-run .*/, '$& --set servers=1 arrivalRate=0.3'],
  [/rare .*--to.*/, '$& --effort 50 --replications 4'],
  [/calibrate shop.*/, '$& --requests 2000'],
  [/explain .*/, '$& --horizon 3s'],
  [/measure .*/, '$& --calls 20'],
  [/explore(?! --export).*/, '$& --no-open --port 0'],
]

/** These only read, and run in this process, which is faster. */
const readers = /^meanwhile (?:help|list|describe|lint|chart|report|methods|contrast|compare|export|sql|fit|completion)/
/** These leave the results folders alone. */
const independent =
  /^meanwhile (?:run|explore|worker|limit|plan|calibrate|explain|warm-up|long-run|validate|repeatable)/

async function run(proposed: string): Promise<void> {
  const line = fills.reduce((text, [from, to]) => text.replace(from, typeof to === 'string' ? to : to()), proposed)
  const { code, said } = readers.test(line)
    ? await runHere(...wordsOf(line).slice(1)).then(({ code, out, err }) => ({ code, said: out + err }))
    : await shell(line)
  // 2 is a verdict: undecided.
  expect([0, 2], `${line}\n${said}`).toContain(code)
}

beforeAll(async () => {
  redis = await startRedis()
  process.chdir(copy.folder)
  for (const path of ['../experiments/studies', ...globSync('../dist/models/*/*/validation.js')])
    rmSync(path, { recursive: true })
  for (const { name } of quickstartStudies()) copy.write(`../experiments/studies/${name}.yaml`, queue)
  for (const [name, text] of Object.entries(files)) copy.write(name, text)
  const { code, said } = await shell(`set -e; meanwhile new model shop/tills
    git init -q -b main; git add shop.yaml; git -c user.name=Test -c user.email=test@example.com commit -qm Shop
    sed 's/(1ms)/(1.001ms)/' shop.yaml > edited; mv edited shop.yaml; meanwhile sweep shop.yaml; git checkout -q shop.yaml
    meanwhile run my-system.yaml --otlp traces.json
    meanwhile sweep threads/thread-pool --out results/threads/pool
    for study in queueing/mmc shop.yaml my-system.yaml my-study.yaml mine.yaml fifo.yaml
    do meanwhile sweep $study; done`)
  if (code !== 0) throw new Error(said)
  const copies = {
    mine: 'results/old results/new results/published/mine',
    fifo: 'results/lifo',
    'my-system': 'results/published/my-system',
    'my-study': 'node1/results node2/results tmp/mine',
  }
  for (const [from, folders] of Object.entries(copies))
    for (const to of folders.split(' ')) cpSync(`results/${from}`, to, { recursive: true })
})

afterAll(async () => {
  process.chdir(before)
  await redis.stop()
  copy.remove()
})

// The examples that simulate take minutes together, and are left to `.ci/run --all`.
const chosen = examples.filter((line) => process.env['MEANWHILE_EXAMPLES'] === 'all' || readers.test(line))
const lines = [...new Set([...chosen, ...inMessages])]

it.concurrent.for(lines.filter((line) => independent.test(line)))('%s', { timeout: 180_000 }, run)
it.for(lines.filter((line) => !independent.test(line)))('%s', { timeout: 180_000 }, run)
