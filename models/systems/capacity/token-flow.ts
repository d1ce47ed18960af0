import type { ClassShare } from '../../contract/parameters/class-mix.ts'
import { smallest } from '../../contract/values/extremes.ts'
import { getOrInsert } from '../../contract/values/maps.ts'
import type { CallingPart } from './class-flow.ts'
import type { MeanTokens, Values } from '../../contract/model/load.ts'
import { copiesOf, ownValues, valuesByClass } from '../parts/system-parts.ts'

/** The requests of one class that some clients send to one of the parts that they call. */
interface Stream {
  readonly source: CallingPart
  readonly tokens: MeanTokens | undefined
}

/**
 * The mean tokens of the requests that reach each part; nothing for a part whose requests state none. Requests without tokens among
 * others count as empty, and where the mix depends on response times the smallest requests count, so that no load is overstated.
 * @param callersFirst the parts in topological order
 */
export function tokensAsked(callersFirst: readonly CallingPart[], p: Values): ReadonlyMap<string, MeanTokens> {
  /** Relative rates of the streams, by part. */
  const mixes = new Map<string, Map<Stream, number>>()
  for (const part of callersFirst)
    for (const [place, { to, calls }] of part.to.entries()) {
      const mix = getOrInsert(mixes, to, () => new Map<Stream, number>())
      for (const [stream, rate] of mixes.get(part.name) ?? streamsOf(part, place, p))
        mix.set(stream, (mix.get(stream) ?? 0) + rate * calls * (part.flow.passes ?? 1))
    }
  const stated = [...mixes].filter(([, mix]) => [...mix.keys()].some(({ tokens }) => tokens !== undefined))
  return new Map(stated.map(([name, mix]) => [name, meanOf([...mix])]))
}

function streamsOf(source: CallingPart, place: number, p: Values): [Stream, number][] {
  const { name, kind, flow } = source
  const rate = (flow.begins ?? 1) * copiesOf(name, p)
  const classes = (p[`${name}.class`] ?? []) as readonly ClassShare[]
  if (classes.length === 0) return [[{ source, tokens: flow.sends?.(place).tokens }, rate]]
  const [own, byClass] = [ownValues(source, p), valuesByClass(source, p)]
  return classes.map((one) => {
    const tokens = kind.flow?.({ ...own, ...byClass[one.name] }).sends?.(place).tokens
    return [{ source, tokens }, rate * one.share]
  })
}

function meanOf(mix: readonly (readonly [Stream, number])[]): MeanTokens {
  const total = mix.reduce((sum, [, rate]) => sum + rate, 0)
  const sources = [...new Set(mix.map(([{ source }]) => source))]
  const isKnown = total > 0 && (sources.length === 1 || sources.every(({ flow }) => flow.begins !== undefined))
  const mean = (of: (tokens: MeanTokens) => number): number => {
    const values = mix.map(([{ tokens }]) => (tokens === undefined ? 0 : of(tokens)))
    return isKnown ? values.reduce((sum, value, i) => sum + value * mix[i]![1], 0) / total : smallest(values)
  }
  const prompt = mean((tokens) => tokens.prompt)
  const history = mean((tokens) => tokens.history ?? 0)
  const statesOutput = mix.some(([{ tokens }]) => tokens?.output !== undefined)
  return {
    prompt,
    output: statesOutput ? mean(({ output = 0 }) => output) : undefined,
    shared: prompt - mean((tokens) => tokens.prompt - tokens.shared),
    ...(history > 0 && { history }),
  }
}
