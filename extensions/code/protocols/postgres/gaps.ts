import type { Simulation } from '../../../../engine/index.ts'
import type { Remark } from '../../../../models/framework/metrics/remarks.ts'
import { onRunEnd } from '../../../../models/framework/metrics/run-end.ts'
import { sharedBy } from '../../../../models/framework/systems/calls/seen.ts'
import type { Statement } from './sql.ts'

const needsLocks = /\bFOR (NO KEY |KEY )?(UPDATE|SHARE)\b|^LOCK\b|_ADVISORY_|^LISTEN\b/
/** Code that builds its statements can have any number of them. */
const mostQueries = 1000

export const gapsOf = (sim: Simulation, part: string): Gaps => sharedBy(sim, `${part}.gaps`, () => new Gaps(sim, part))

const quoted = (sql: string): string => `"${sql.length > 120 ? `${sql.slice(0, 60)} ... ${sql.slice(-55)}` : sql}"`
const remedyFor = (part: string): string =>
  `Give ${part} a database with "sql: [schema.sql, seed.sql]" ("sql: empty" if the code creates its tables)`

/** Warns of the statements whose results are wrong at a part without `sql`. */
class Gaps {
  /** Advice for code that fails, on the latest statement of any kind that asked for rows and got none. */
  advice: string | undefined = undefined
  /** For each query of a table, without its values: how often it has got no rows; NaN once `respond` has answered it. */
  private readonly empty = new Map<string, number>()
  private locking: string | undefined = undefined
  /** The first statement whose declared rows have none of its columns. */
  private misfit: Statement | undefined = undefined

  constructor(sim: Simulation, part: string) {
    onRunEnd(sim, { remarks: () => this.remarks(part) })
  }

  /** @param isDeclared whether it has an answer, even one without rows */
  note({ plain, words, command }: Statement, isDeclared: boolean): void {
    if (needsLocks.test(words)) this.locking ??= plain
    if (command !== 'SELECT' || !/\bFROM\b/.test(words) || /\b(pg_\w+|information_schema)\b/i.test(plain)) return
    const query = plain.replaceAll(/'[^']*'|(?<![\w$])\d+/g, '?')
    if (this.empty.size < mostQueries || this.empty.has(query))
      this.empty.set(query, isDeclared ? NaN : (this.empty.get(query) ?? 0) + 1)
  }

  /** @returns the new `advice` */
  noteNoRows({ plain }: Statement, part: string): string {
    return (this.advice = `The query ${quoted(plain)} got no rows, which can be the cause. ${remedyFor(part)}, or declare rows under "respond"`)
  }

  noteRows(statement: Statement, rows: readonly object[]): void {
    const { selected } = statement
    const fits = (row: object): boolean => selected.some((name) => name === '' || name in row)
    if (selected.length > 0 && rows.length > 0 && !rows.some(fits)) this.misfit ??= statement
  }

  /** Whether the code has lacked rows that it may need. */
  get lacksRows(): boolean {
    return this.misfit !== undefined || [...this.empty.values()].some((count) => count > 0)
  }

  private remarks(part: string): Remark[] {
    const remedy = remedyFor(part)
    const [first, ...others] = [...this.empty].filter(([, count]) => count > 0).toSorted((a, b) => b[1] - a[1])
    const more = others.length === 0 ? '' : `, nor did ${others.length} more`
    const texts = [
      first &&
        `The query ${quoted(first[0])} never got a row from ${part}${more}, so the code ran as on an empty database. ${remedy}, or declare rows under "respond"; [] says that there are none.`,
      this.locking &&
        `Without "sql", ${part} has no locks and no notifications, so ${quoted(this.locking)} had no effect on other connections. ${remedy}.`,
      this.misfit &&
        `The rows that "respond" declares for ${quoted(this.misfit.plain)} have none of its columns, so the code may read nothing from them. Name them as the statement does: ${this.misfit.selected.join(', ')}.`,
    ]
    return texts.flatMap((text, i) =>
      text ? [{ kind: 'code', subject: `${part} ${['rows', 'locks', 'columns'][i]}`, text }] : [],
    )
  }
}
