import type { Statement } from './sql.ts'

/** What a transaction has done, and a rollback takes back. Without `sql` there are only settings and savepoints. */
export type Change =
  /** A value of undefined resets the setting, and the name `all` nearly all of them. */
  | { readonly kind: 'set'; readonly name: string; readonly value: string | undefined; readonly isLocal: boolean }
  /** It is real if PostgreSQL has it too. */
  | { readonly kind: 'savepoint'; readonly name: string; readonly isReal: boolean }
  | { readonly kind: 'released' }
  /** A prepared transaction: its name, and the ids under which it has written and locked rows. */
  | { readonly kind: 'slice'; readonly name: string; readonly xids: readonly number[] }
  | { readonly kind: 'lock'; readonly key: string; readonly mode: number }
  | { readonly kind: 'listen' | 'unlisten'; readonly channel: string }
  | { readonly kind: 'notify'; readonly channel: string; readonly payload: string }

const units: Readonly<Record<string, number>> = { us: 0.001, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 }

/** The settings of one connection, and its transaction. */
export class SessionState {
  /** Idle, in a transaction, or in one that has had an error. */
  status: 'I' | 'T' | 'E' = 'I'
  /** The changes of the running transaction, oldest first. */
  readonly changes: Change[] = []
  /** The settings with which the connection began. */
  readonly initial = new Map<string, string>()
  private committed = new Map<string, string>()

  /** The settings that differ from those of the server. */
  get settings(): Map<string, string> {
    return new Map([...this.initial, ...this.changed(true)])
  }

  /** A setting that is a time, s; 0 if it is not set. */
  seconds(name: string): number {
    const [, number = 0, unit = ''] = /([\d.]+) *([a-z]*)/.exec(this.settings.get(name) ?? '') ?? []
    return (Number(number) * (units[unit] ?? 1)) / 1000
  }

  /** The position among the changes of the latest savepoint, or of the latest with a name; -1 if there is none. */
  savepoint(name?: string): number {
    return this.changes.findLastIndex((one) => one.kind === 'savepoint' && (name ?? one.name) === one.name)
  }

  /** Forgets the savepoint at a position, and all later ones. */
  release(index: number): void {
    for (let last; (last = this.savepoint()) >= index;) this.changes[last] = { kind: 'released' }
  }

  /** Takes note of RESET ALL and DISCARD ALL. */
  noteReset({ plain }: Statement): void {
    if (/^discard all/i.test(plain)) this.committed.clear()
    if (/^reset all/i.test(plain)) this.changes.push({ kind: 'set', name: 'all', value: undefined, isLocal: false })
  }

  /** Reads from its text what a statement sets. Only without `sql`, where no server tells. */
  noteSettings(statement: Statement, values: readonly unknown[]): void {
    const { plain, command } = statement
    const set = /^(?:re)?set (?:session |(local) )?([\w.]+)(?:(?: ?= ?| to )(?:default|'?(.*?)'?))?[ ;]*$/i.exec(plain)
    if (set !== null)
      this.changes.push({ kind: 'set', name: set[2]!.toLowerCase(), value: set[3], isLocal: set[1] !== undefined })
    this.noteReset(statement)
    for (const call of command === 'SELECT' ? plain.matchAll(/\bset_config ?\(([^,]*),([^,]*),([^)]*)\)/gi) : []) {
      const [name, value, local] = call.slice(1).map((given) => {
        const [, number, text] = /\$(\d+)|([\w.][^']*)/.exec(given) ?? []
        return number === undefined ? text : String(values[Number(number) - 1])
      })
      this.changes.push({ kind: 'set', name: String(name).toLowerCase(), value, isLocal: /^t/i.test(local ?? '') })
    }
  }

  /**
   * Ends the transaction.
   * @returns its changes
   */
  commit(): Change[] {
    this.committed = this.changed(false)
    this.status = 'I'
    return this.changes.splice(0)
  }

  private changed(withLocal: boolean): Map<string, string> {
    let all = new Map(this.committed)
    for (const one of this.changes) {
      if (one.kind !== 'set' || (one.isLocal && !withLocal)) continue
      if (one.name === 'all') all = new Map([...all].filter(([name]) => /^(role|session_authorization)$/.test(name)))
      else if (one.value === undefined) all.delete(one.name)
      else all.set(one.name, one.value)
    }
    return all
  }
}
