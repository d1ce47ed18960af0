/* Random systems, written as traces and imported again. */
import { parseSketch, quantileOfRun } from '../../../../analysis/statistics/sketch.ts'
import { RandomStream } from '../../../../engine/index.ts'
import { endpointsOf, type StepOf, stepsOf, type System } from '../../../../models/framework/model/description.ts'
import { countLaw } from '../../../../models/framework/model/flat-calls.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { simulate } from '../../../../models/framework/model/simulate.ts'
import { type OtlpWriter, writeOtlp } from '../../../../models/framework/systems/parts/otlp.ts'
import { readSpans } from '../../../../experiments/inputs/measurements/traces/read-spans.ts'
import type { Spans } from '../../../../experiments/inputs/measurements/traces/spans.ts'
import { parseStudy } from '../../../../experiments/study/files/load-study.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import { importTraces } from '../import.ts'

export const read = (text: string): Promise<Study> => parseStudy({ name: 'traced', file: 'traced.yaml' }, text)

const runOf = (horizon: number, seed = 'traced') => ({ parameters: {}, seed, replication: 0, warmUp: 0, horizon })

export function writeTraces(model: Model, horizon: number, write: (line: string) => void, sample = 1): void {
  let writer!: OtlpWriter
  const options = { from: 0, start: 1.7e12, sample, write: (line: string) => write(`${line}\n`) }
  simulate(model, runOf(horizon), { begins: (sim) => void (writer = writeOtlp(sim, model.system!, options)) })
  writer.close()
}

export function spansOf(model: Model, horizon: number, sample?: number): Spans {
  const lines: string[] = []
  writeTraces(model, horizon, (line) => lines.push(line), sample)
  return readSpans([{ path: 'traces.jsonl', text: { chunks: () => lines } }])
}

/** Up to nine services in three layers, with every form of step. Its users send 20 requests a second. */
export function randomStudy(seed: number): string {
  const random = new RandomStream(String(seed), 'system')
  const pick = <T>(all: readonly T[]): T => all[random.integer(0, all.length - 1)]!
  const layers = [['front'], ['cart', 'search', 'user'], ['db', 'cache', 'index', 'mail', 'ads']]
  const system: Record<string, { part: string; copies: number; work: number; endpoints: Record<string, object> }> = {}
  function endpoint(name: string): string {
    const [part, key] = name.split('.') as [string, string]
    const { endpoints } = (system[part] ??= { part: 'service', copies: random.integer(1, 3), work: 0, endpoints: {} })
    if (key in endpoints) return name
    const layer = layers.findIndex((names) => names.includes(part))
    const free = layers
      .slice(layer + 1)
      .flat()
      .flatMap((one) => [`${one}.get`, `${one}.put`])
    const to = (): string => endpoint(free.splice(random.integer(0, free.length - 1), 1)[0]!)
    const share = (): number => random.integer(2, 8) / 10
    const times = (): number | string => pick([2, 3, 'empirical(1 50%, 2 30%, 4 20%)'])
    const forms: (() => StepOf)[] = [
      to,
      to,
      () => ({ to: to(), share: share() }),
      () => ({ to: to(), times: times() }),
      () => ({ to: to(), times: times(), parallel: true }),
      () => ({ together: [to(), to()] }),
      () => ({ together: [to(), { calls: [to(), to()] }] }),
      () => ({ calls: [to(), to()], share: share() }),
      () => ({ calls: [to(), to()], times: times() }),
    ]
    const calls = Array.from({ length: layer === 2 ? 0 : random.integer(1, 3 - layer) }, () => pick(forms)())
    if (layer < 2 && random.uniform01() < 0.2) calls.push({ to: to(), async: true })
    const mean = `${random.integer(3, 12)}ms`
    endpoints[key] = {
      delay: pick([`exponential(${mean})`, `lognormal(${mean}, 0.7)`, `erlang(3, ${mean})`]),
      ...(calls.length > 0 && { calls }),
    }
    return name
  }
  const calls = { [endpoint('front.home')]: 0.6, [endpoint('front.order')]: 0.4 }
  return JSON.stringify({ system: { users: { part: 'open-clients', rate: 20, calls }, ...system } })
}

/** The copies and the steps of each endpoint as text: shares to a tenth, and random counts by their rounded mean. */
export function structureOf({ parts }: System): string[] {
  function text(step: StepOf): string {
    if (typeof step === 'string') return step
    const { share, times, parallel, async } = step
    const what =
      'to' in step
        ? step.to
        : 'calls' in step
          ? `(${step.calls.map(text).join(', ')})`
          : `(${step.together.map(text).sort().join(' | ')})`
    const count = typeof times === 'string' ? `~${Math.round(countLaw(times).mean)}` : times
    return [what, count && `x${count}`, share?.toFixed(1), parallel && 'parallel', async && 'async']
      .filter(Boolean)
      .join(' ')
  }
  return Object.entries(parts)
    .flatMap(([name, part]) =>
      Object.entries(endpointsOf(part)).map(
        ([key, one]) => `${part.copies ?? 1} ${name}.${key}: ${stepsOf(one).map(text).join(', ')}`,
      ),
    )
    .sort()
}

/** @returns both structures, and the largest errors of p50 and p99 over the endpoints of the users */
export async function roundTrip(
  seed: number,
  requests: number,
): Promise<{ given: string[]; found: string[]; errors: number[] }> {
  const { model } = await read(randomStudy(seed))
  const imported = (await read((await importTraces(spansOf(model, requests / 20), read)).text)).model
  const [truth, result] = [model, imported].map((one) => simulate(one, runOf(requests / 10, 'other')).sketches!)
  const errors = [0.5, 0.99].map((p) =>
    ['home', 'order'].reduce((most, name) => {
      if (!(`users.${name}.p99Latency` in result!)) return Infinity
      const [a, b] = [truth, result].map((all) => quantileOfRun(parseSketch(all![`users.${name}.p99Latency`]!), p, NaN))
      return Math.max(most, Math.abs(b! / a! - 1))
    }, 0),
  )
  return { given: structureOf(model.system!), found: structureOf(imported.system!), errors }
}
