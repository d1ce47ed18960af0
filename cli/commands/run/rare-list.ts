import type { Quantity } from '../../../experiments/questions/rare/levels/quantity.ts'
import { table } from '../../terminal/table.ts'

const headings: Readonly<Record<Quantity['kind'], string>> = {
  state: 'Current values, which make the best levels:',
  observation: 'Latest observations:',
  count: 'Counts since the start of a path; add one to a current value, or use --period or --before:',
  metric: 'Metrics as measured so far, with --period or --before:',
}

/** What can be a level. */
export function levelList(quantities: readonly Quantity[], asJson: boolean): string {
  const shown = quantities.filter(({ isHidden }) => isHidden !== true)
  if (asJson) return JSON.stringify(shown, ['name', 'kind', 'doc', 'unit'], 2)
  const sections = Object.entries(headings).flatMap(([kind, heading]) => {
    const own = shown.filter((one) => one.kind === kind)
    if (own.length === 0) return []
    const rows = own.map(({ name, doc }) => ['', name, doc])
    const body = kind === 'state' ? table(['', '', ''], rows) : `\n${wrapped(own.map(({ name }) => name))}`
    return [heading + body]
  })
  return [...sections, "A level can also be an expression of these names and of parameters, such as 'a + 2 * b'."].join(
    '\n\n',
  )
}

const width = 110

function wrapped(names: readonly string[]): string {
  const lines = [' ']
  for (const name of names) {
    if (lines.at(-1)!.length + name.length > width) lines.push(' ')
    lines[lines.length - 1] += ` ${name},`
  }
  return lines.join('\n').slice(0, -1)
}
