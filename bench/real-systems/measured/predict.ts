import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { parse } from 'yaml'
import type { Estimate as Found } from '../../../extensions/import/calibrate/intervals.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { type Results, type StudyObject, sweep } from '../../../experiments/api/index.ts'
import { saturatingClients } from './measure.ts'
import { type Service, services } from './plan.ts'
import { readRecorded, type Recorded } from './record.ts'
import { type Estimate, latencies, type Latency } from './summary.ts'

/** What `meanwhile calibrate --json` prints, as far as it is used here. */
interface Calibrated {
  readonly estimates: readonly Found[]
  readonly values: Readonly<Record<string, string>>
  readonly warnings: readonly string[]
}

/** The measurements of a service, and what its calibrated model says. */
export interface Prediction extends Calibrated {
  readonly name: string
  readonly recorded: Recorded
  readonly capacity: number
  /** At the rates of `recorded.loads`, in the same units. */
  readonly loads: readonly { readonly throughput: number; readonly latency: Readonly<Record<Latency, Estimate>> }[]
}

const uncalibrated: Calibrated = { estimates: [], values: {}, warnings: [] }

/**
 * Calibrates the model of a service with `calibration.csv` of a folder, and simulates it at all measured loads.
 * @param isShort calibrates only the first service, and simulates briefly
 */
export async function predict(service: Service, folder: string, isShort: boolean): Promise<Prediction> {
  const file = join(packageRoot, 'bench/real-systems/measured/studies', `${service.name}.yaml`)
  const calibrated =
    isShort && service !== services[0]
      ? uncalibrated
      : await calibrate(file, join(folder, 'calibration.csv'), service.unknowns, isShort)
  const recorded = readRecorded(folder)
  const study = parse(readFileSync(file, 'utf8')) as { system: { clients: object } }
  const simulate = (changes: object): Promise<Results> =>
    sweep({
      ...study,
      fix: calibrated.values,
      run: isShort ? { warmUp: 0, horizon: 1, replications: 3 } : { warmUp: 5, horizon: 105, replications: 10 },
      measure: ['clients.throughput', ...latencies.map((name) => `clients.${name}Latency`)],
      ...changes,
    } as StudyObject)

  const rates = recorded.loads.map(({ rate }) => rate)
  const open = await simulate({ vary: { 'clients.rate': [...new Set(rates)] } })
  const clients = { ...study.system.clients, part: 'closed-clients', number: saturatingClients, think: '0s' }
  const { rate: _rate, ...closedClients } = clients as Record<string, unknown>
  const closed = await simulate({ system: { ...study.system, clients: closedClients } })
  const loads = rates.map((rate) => {
    const at = { 'clients.rate': rate }
    const latency = latencies.map((name) => {
      const { estimate, low, high } = open.estimate(`clients.${name}Latency`, at)
      return [name, [estimate, low, high].map((seconds) => 1000 * seconds)]
    })
    return { throughput: open.estimate('clients.throughput', at).estimate, latency: Object.fromEntries(latency) }
  })
  const capacity = closed.estimate('clients.throughput').estimate
  return { ...calibrated, name: service.name, recorded, capacity, loads }
}

/** Runs the command, as a user would. The short form looks for one unknown with few requests. */
async function calibrate(
  study: string,
  measured: string,
  unknowns: readonly string[],
  isShort: boolean,
): Promise<Calibrated> {
  const command = [join(packageRoot, 'dist/cli/main.js'), 'calibrate', study, '--measured', measured]
  const search = isShort ? [unknowns[0]!, '--requests', '2000', '--jobs', '1'] : [unknowns.join(',')]
  const { stdout } = await promisify(execFile)(process.execPath, [
    ...command,
    '--no-chart',
    '--json',
    '--unknown',
    ...search,
  ]).catch((ended: Error & { code: number; stdout: string }) => {
    // A model that does not fit is a result, which its warnings tell.
    if (ended.code === 2) return ended
    throw ended
  })
  return JSON.parse(stdout) as Calibrated
}
