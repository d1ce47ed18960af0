/** The commands on a protocol. Its leader takes 10 ms for a write and 8 % for polls, so it can do 92 writes a second. */
import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { distRoot, packageRoot } from '../../../models/framework/package-root.ts'
import { started } from '../../testing/fleet.ts'
import { runHere } from '../../testing/run-here.ts'
import { redisProblem, startRedis } from '../../testing/servers.ts'

const before = process.cwd()
const main = join(distRoot, 'cli', 'main.js')
let folder: ReturnType<typeof scratchFolder>

const study = `model: protocols/multi-paxos
title: Paxos
network: { latency: 2ms, messageCost: 1ms }
fix: { writeRate: 30 }
run: { warmUp: 1s, horizon: 11s, replications: 5 }
`

/** @returns all that the command has printed */
async function run(line: string, expected = 0): Promise<string> {
  const { code, out, err } = await runHere(...line.split(' '))
  expect(code, `${line}\n${out}${err}`).toBe(expected)
  return out + err
}

/** The bundle, which a Redis worker and a project of the user have. */
function runInstalled(line: string): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...line.split(' ')], { encoding: 'utf8' })
  expect(status, `${line}\n${stdout}${stderr}`).toBe(0)
  return stdout + stderr
}

const runsOf = (out: string): string => readFileSync(join(out, 'runs.csv'), 'utf8')

beforeAll(async () => {
  folder = scratchFolder('protocols')
  process.chdir(folder.path)
  writeFileSync('one.yaml', study)
  writeFileSync(
    'sizes.yaml',
    `${study}vary: { servers: [3, 5] }
claims: [{ claim: Two messages for each server., expect: write.messages == 2 * servers, within: 2% }]`,
  )
  await run('sweep sizes.yaml --jobs 1')
}, 60_000)

afterAll(() => {
  process.chdir(before)
  folder[Symbol.dispose]()
})

it('gives the same bytes with two threads', async () => {
  await run('sweep sizes.yaml --jobs 2 --out two')
  expect(runsOf('two')).toBe(runsOf('results/sizes'))
})

it.skipIf(redisProblem !== undefined)('gives the same bytes with a Redis worker', async () => {
  const redis = await startRedis()
  const worker = started(spawn(process.execPath, [main, 'worker', '--jobs', '1', '--redis', redis.url]))
  try {
    runInstalled(`sweep sizes.yaml --executor bullmq --redis ${redis.url} --out redis`)
    expect(runsOf('redis')).toBe(runsOf('results/sizes'))
  } finally {
    worker.child.kill('SIGKILL')
    await worker.ended
    await redis.stop()
  }
})

it('checks claims about operations, and fails the gate if messages cost more', async () => {
  expect(await run('check sizes.yaml')).toContain('PASS')
  await run('sweep sizes.yaml --jobs 1 --set network.messageCost=1.3ms --out slower')
  expect(await run('compare results/sizes slower --one-sided', 3)).toMatch(/write\.meanLatency.*  WORSE/)
})

it('finds a limit near the capacity of the leader, and names its processor', async () => {
  const said = await run(
    'limit one.yaml --vary writeRate --until write.meanLatency<500ms --precision 0.05 --at-most 10 -j 1',
  )
  expect(Math.abs(Number(/: ([\d.]+)( ± [\d.]+)?\/s/.exec(said)![1]) - 92)).toBeLessThan(10)
  expect(said).toMatch(/The busiest processor of servers, on servers\[0\], is (overloaded|saturated)/)
})

it('explains a run by its faults and its overloaded processor', async () => {
  const faults = `faults:
  - { kind: crash, role: servers, hosts: [0], at: 5s, for: 2s }
  - { kind: loss, probability: 1%, at: 9s }`
  writeFileSync('crash.yaml', study + faults)
  expect(await run('explain crash.yaml')).toMatch(
    /5 s  fault: crash of servers\[0\], for 2 s\n.*operations fail.*9 s  fault: loss\n/s,
  )
  expect(await run('explain one.yaml --set writeRate=130')).toContain(
    'The busiest processor of servers, on servers[0], is overloaded',
  )
})

it('takes two round trips of 10 ms on a matrix and at each level, as variants', async () => {
  writeFileSync('sites.csv', 'site,site1,site2,site3\nsite1,0,5ms,5ms\nsite2,5ms,0,5ms\nsite3,5ms,5ms,0\n')
  const links = 'topology: mesh(3), linkLatency: 5ms, linkBandwidth: 100Mbps'
  writeFileSync(
    'levels.yaml',
    `model: protocols/multi-paxos
title: Paxos
network: { messageCost: 0, place: { client: site2, servers: [site1, site2, site3] } }
fix: { writeRate: 30, servers: 3 }
run: { warmUp: 1s, horizon: 3s, replications: 3 }
claims: [{ claim: Two round trips., expect: write.meanLatency == 20ms, within: 1% }]
variants:
  matrix: { network: { matrix: ./sites.csv } }
  flows: { network: { ${links}, level: flows } }
  packets: { network: { ${links}, level: packets } }`,
  )
  await run('sweep levels.yaml --jobs 1')
  expect(await run('check levels.yaml')).toContain('PASS at all 3')
})

it('copies the model into a project, where it runs without a warning and passes tsc', () => {
  runInstalled('init')
  mkdirSync('node_modules')
  symlinkSync(packageRoot, join('node_modules', 'meanwhile'), 'junction')
  symlinkSync(join(packageRoot, 'node_modules', '@types'), join('node_modules', '@types'), 'junction')
  runInstalled('new model my/p --from protocols/multi-paxos')
  expect(runInstalled('run my/p --horizon 2s --replications 3 --jobs 1')).not.toContain('warning')
  const tsc = join(packageRoot, 'node_modules', 'typescript', 'bin', 'tsc')
  expect(spawnSync(process.execPath, [tsc], { encoding: 'utf8' }).stdout).toBe('')
})
