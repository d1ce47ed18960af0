import { spawnSync } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { scratchFolder } from '../../analysis/scratch-folder.ts'
import { sampleQuantile } from '../../analysis/statistics/sample-quantile.ts'
import {
  randomStudy,
  read,
  roundTrip,
  spansOf,
  writeTraces,
} from '../../extensions/import/traces/testing/round-trip.ts'
import { distRoot } from '../../models/framework/package-root.ts'
import { importCluster } from './import-capacity.ts'
import { countOf, runProgram } from '../program.ts'
import { roundedPercent } from '../../models/framework/values/numbers.ts'

const usage = `npm run bench -- import [--systems 50] [--clusters 100] [--seed 201] [--requests 10000] [--spans 1e6]
Imports random systems from their own traces, then random clusters from that seed on, whose capacity is known. Then it times the
command on so many spans and on ten times as many. 0 skips each.`

const requestsOfCluster = 4000

async function roundTrips(systems: number, requests: number): Promise<void> {
  let exact = 0
  let close = 0
  const worstError = { p50: 0, p99: 0 }
  for (let seed = 1; seed <= systems; seed++) {
    const { given, found, errors } = await roundTrip(seed, requests)
    if (given.join() === found.join()) exact++
    else
      console.log(
        seed,
        given.filter((line) => !found.includes(line)),
        found.filter((line) => !given.includes(line)),
      )
    if (errors.every((error) => error <= 0.1)) close++
    else console.log(seed, errors)
    const [p50Error, p99Error] = errors
    worstError.p50 = Math.max(worstError.p50, p50Error!)
    worstError.p99 = Math.max(worstError.p99, p99Error!)
  }
  const [p50, p99] = [worstError.p50, worstError.p99].map((error) => (100 * error).toFixed(1))
  console.log(
    `Of ${systems} systems, ${exact} have their structure, and ${close} their latencies within 10 %; at worst ${p50} % (p50) and ${p99} % (p99).`,
  )
  if (Math.min(exact, close) < systems) process.exitCode = 1
}

async function capacities(clusters: number, first: number): Promise<void> {
  const ratios = [] as number[]
  const missed = [] as number[]
  for (let seed = first; seed < first + clusters; seed++) {
    const { limit, ratio, isTooHigh, doubts, result } = await importCluster(seed, requestsOfCluster)
    const errors = (['p50', 'p99'] as const).map((p) => `${p} ${roundedPercent(result.comparisons[0]![p].error)}`)
    const verdict = doubts.length > 0 ? `undecided: ${doubts[0]}` : isTooHigh ? 'TOO HIGH' : 'right'
    if (verdict !== 'right' || ratio < 0.8)
      console.log(`${seed}: ${ratio.toFixed(2)} times the capacity of ${limit}, ${errors.join(', ')}; ${verdict}`)
    if (doubts.length === 0) ratios.push(ratio)
    if (verdict === 'TOO HIGH') missed.push(seed)
  }
  const [low, middle, high] = [0.05, 0.5, 0.95].map((p) => sampleQuantile(ratios, p).toFixed(2))
  console.log(
    `Of ${clusters} clusters, ${ratios.length} are decided (at least 80 %), and ${missed.length} of those over 20 % too high (at most 5 % of all). Predicted over true capacity: ${low} (p5), ${middle} (p50), ${high} (p95).`,
  )
  if (ratios.length < 0.8 * clusters || missed.length > 0.05 * clusters) process.exitCode = 1
}

async function timeCommand(spans: number): Promise<void> {
  using folder = scratchFolder('import')
  const { model } = await read(randomStudy(1))
  writeTraces(model, (200 * spans) / spansOf(model, 200).count, (line) =>
    appendFileSync(join(folder.path, 'traces.jsonl'), line),
  )
  const report =
    "data:text/javascript,process.on('exit', () => console.log(process.uptime(), process.resourceUsage().maxRSS))"
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    ['--import', report, join(distRoot, 'cli', 'main.js'), 'import', 'traces.jsonl'],
    { cwd: folder.path, encoding: 'utf8' },
  )
  if (status !== 0) throw new Error(stdout + stderr)
  const [seconds, kilobytes] = stdout.trim().split(/\s/).slice(-2).map(Number)
  console.log(`${spans} spans: ${seconds!.toFixed(1)} s, ${Math.round(kilobytes! / 1024)} MB`)
}

const defaults = { systems: '50', clusters: '100', seed: '201', requests: '10000', spans: '1e6' }

await runProgram(usage, defaults, async ({ systems, clusters, seed, requests, spans }) => {
  if (systems !== '0') await roundTrips(countOf('systems', systems), countOf('requests', requests))
  if (clusters !== '0') await capacities(countOf('clusters', clusters), countOf('seed', seed))
  if (spans !== '0') for (const factor of [1, 10]) await timeCommand(factor * countOf('spans', spans))
})
