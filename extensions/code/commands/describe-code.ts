import { codeKind } from '../box/code-kind.ts'
import { codeKeys } from '../../../experiments/study/system/code-keys.ts'
import { byClassText } from '../../../models/framework/systems/parts/preset-texts.ts'
import { parameterRows } from '../../../models/framework/catalogue/readme.ts'
import { fittedTable, wrapped } from '../../../cli/terminal/table.ts'
import { print } from '../../../cli/terminal/terminal.ts'

const wiring = [
  ['copies', '1', 'an integer >= 1', 'Number of processes; they take requests in turn unless a balancer chooses.'],
  ['calls', '', 'names of parts', 'Parts that the code may reach, each by its name as a host.'],
]

/** `meanwhile describe code`: prints the study keys and metrics of a box, the part that runs the user's own code. */
export function describeCode(): void {
  const kind = codeKind('code', '')
  const keys = Object.entries(codeKeys).map(([key, [accepts, doc]]) => [key, '', accepts, doc])
  const metrics = Object.entries(kind.metrics).map(([metric, { unit, doc }]) => [metric, unit, doc])
  print('code: A box that runs your own TypeScript or JavaScript in simulated time\n')
  print(
    `${fittedTable(['Key', 'Default', 'Accepts', 'Meaning'], [...keys, ...parameterRows(kind), ...wiring], 'wrap')}\n`,
  )
  print(`${fittedTable(['Metric', 'Unit', 'Meaning'], metrics, 'wrap')}\n`)
  print(`${wrapped(byClassText(kind)!)}\n`)
  print('In a system: { code: ./checkout.ts, copies: 4, work: 2ms, calls: payment }')
  print('A real PostgreSQL for it: { part: station, work: 2ms, sql: [schema.sql, seed.sql] }, or sql: empty')
}
