import type { Parameters, PlainValue } from '../../contract/parameters/parameter.ts'
import { type CallOf, callsOf, isCodeKind, type PartOf, type System } from '../../contract/model/description.ts'

/**
 * Draws a system as text: each part below those that call it, with its settings.
 * ```
 * clients  open-clients, rate 200/s
 * └─ balancer  balancer
 *    └─ web  4 x station, servers 8
 * ```
 */
export function drawSystem({ parts }: System, parameters: Parameters): string {
  const called = new Set(Object.values(parts).flatMap((part) => callsOf(part).map(({ to }) => to)))
  const drawn = new Set<string>()
  const lines: string[] = []
  const draw = (name: string, call: string, first: string, rest: string): void => {
    const again = drawn.has(name)
    drawn.add(name)
    lines.push(`${first}${name}${call}  ${again ? '(see above)' : about(name, parts[name]!, parameters)}`)
    if (again) return
    const calls = callsOf(parts[name]!)
    for (const [index, one] of calls.entries()) {
      const isLast = index === calls.length - 1
      draw(one.to, wordsOf(one), `${rest}${isLast ? '└─ ' : '├─ '}`, `${rest}${isLast ? '   ' : '│  '}`)
    }
  }
  for (const name of Object.keys(parts)) if (!called.has(name)) draw(name, '', '', '')
  // What is left calls itself in a circle.
  for (const name of Object.keys(parts)) if (!drawn.has(name)) draw(name, '', '', '')
  return lines.join('\n')
}

function about(
  name: string,
  { part, copies, calls: _calls, only, byClass = {}, together, ...given }: PartOf,
  all: Parameters,
): string {
  const said = Object.entries(given).map(([key, value]) => {
    const parameter = all[`${name}.${key}`]
    return `${key} ${parameter === undefined ? String(value) : parameter.format(value as PlainValue)}`
  })
  const noun = isCodeKind(part) ? 'code' : part
  const kind = copies === undefined ? noun : `${copies} x ${noun}`
  const ofClasses = Object.entries(byClass).flatMap(([one, values]) =>
    Object.entries(values).map(([key, value]) => `${key} of ${one} ${all[`${name}.${one}.${key}`]!.format(value)}`),
  )
  const more = [...(together === true ? ['calls in parallel'] : []), ...(only ? ['copies differ'] : [])]
  return [kind, ...said, ...ofClasses, ...more].join(', ')
}

function wordsOf({ times = 1, share = 1, optional = false }: Exclude<CallOf, string>): string {
  const words = [
    ...(times > 1 ? [`${times} times`] : []),
    ...(share < 1 ? [`${Number((100 * share).toPrecision(6))} %`] : []),
    ...(optional ? ['optional'] : []),
  ]
  return words.length === 0 ? '' : ` (${words.join(', ')})`
}
