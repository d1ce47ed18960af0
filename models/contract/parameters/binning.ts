import { type Binning, binsOf, mostLevels } from '../../../engine/index.ts'
import { parseQuantity } from '../values/quantity.ts'
import { caught, expecting, ValueProblem } from '../values/value-problem.ts'
import { define, type Parameter } from './parameter.ts'

const expects = `a range above 0 and 1 to ${mostLevels} bins, such as "log(1ms, 1s, 9)" or "linear(5ms, 50ms, 9)"`

function read(input: unknown): Binning {
  const [, scale, from, to, bins] = /^(log|linear)\(([^,]+),([^,]+),([^,]+)\)$/.exec(String(input).trim()) ?? []
  if (scale === undefined) throw new ValueProblem(input, expects)
  const [low, high] = [from, to].map((end) => expecting(input, expects, () => parseQuantity(end!.trim(), 's')))
  const binning = { scale, low, high, bins: Number(bins) } as Binning
  if (binning.low <= 0 || caught(RangeError, () => binsOf(binning)) instanceof RangeError)
    throw new ValueProblem(input, expects)
  return binning
}

/** Bins of a range of times above 0. */
export function timeBins(usual: string, doc: string): Parameter<Binning> {
  const parse = (input: unknown): string => {
    const { scale, low, high, bins } = read(input)
    return `${scale}(${low}, ${high}, ${bins})`
  }
  return define('text', { doc, default: usual, unit: '' }, expects, parse, read, String)
}
