import { spawnSync } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import {
  randomStudy,
  read,
  roundTrip,
  spansOf,
  writeTraces,
} from '../experiments/questions/import/testing/round-trip.ts'
import { distRoot } from '../models/catalogue/package-root.ts'
import { countOf, runProgram } from './program.ts'

const usage = `npm run bench:import -- [--systems 50] [--requests 10000] [--spans 1e6]
Imports random systems from their own traces, then times the command on so many spans and on ten times as many. 0 skips either.`

async function roundTrips(systems: number, requests: number): Promise<void> {
  let [exact, close, worst] = [0, 0, [0, 0]]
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
    worst = worst.map((most, i) => Math.max(most, errors[i]!))
  }
  const [p50, p99] = worst.map((error) => (100 * error).toFixed(1))
  console.log(
    `Of ${systems} systems, ${exact} have their structure, and ${close} their latencies within 10 %; at worst ${p50} % (p50) and ${p99} % (p99).`,
  )
  if (Math.min(exact, close) < systems) process.exitCode = 1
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

await runProgram(usage, { systems: '50', requests: '10000', spans: '1e6' }, async ({ systems, requests, spans }) => {
  if (systems !== '0') await roundTrips(countOf('systems', systems), countOf('requests', requests))
  if (spans !== '0') for (const factor of [1, 10]) await timeCommand(factor * countOf('spans', spans))
})
