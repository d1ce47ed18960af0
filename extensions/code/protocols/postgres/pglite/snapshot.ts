import { Simulation } from '../../../../../engine/index.ts'
import { getOrInsert } from '../../../../../models/framework/values/maps.ts'
import { CodeError } from '../../../node/code-error.ts'
import { statementsOf } from '../sql.ts'
import { message } from '../wire.ts'
import { Engine, type Files } from './engine.ts'

/** The key `sql` of a part, as plain data. */
export interface SqlSetting {
  /** The name of the part. */
  readonly part: string
  /** The scripts that fill the database, in their order; paths count from the folder of the study. */
  readonly scripts: readonly { readonly path: string; readonly text: string }[]
}

/** As pg_dump writes the rows of a table. */
const copyWithRows = /^(COPY .* FROM stdin.*;)\n((?:.*\n)*?)\\\.$/gim

/** Data directories by the texts of their scripts. Each takes 40 MB or more, so only the latest are kept. */
const snapshots = new Map<string, Files>()
const mostSnapshots = 4

/** Random bytes from a stream of a simulation. */
export function bytesOf(sim: Simulation, name: string): () => number {
  const stream = sim.stream(name)
  return () => stream.integer(0, 255)
}

/**
 * The data directory after the scripts have run. It is the same for all seeds.
 * @throws {CodeError} if a statement fails
 */
export function snapshotOf({ part, scripts }: SqlSetting): Files {
  if (snapshots.size > mostSnapshots) snapshots.delete([...snapshots.keys()][0]!)
  return getOrInsert(snapshots, JSON.stringify(scripts), () => {
    const engine = new Engine(new Map(), bytesOf(new Simulation({ seed: 'sql' }), 'scripts'))
    for (const { path, text } of scripts) {
      const problem = runScript(engine, text)
      if (problem !== undefined) throw new CodeError(`The "sql" of ${part} fails at ${path}:${problem}.`)
    }
    engine.run('RESET SESSION AUTHORIZATION; ANALYZE')
    return engine.stop()
  })
}

/**
 * Runs a script as psql does.
 * @returns the line of the first error, and its message
 */
function runScript(engine: Engine, script: string): string | undefined {
  const rows: string[] = []
  const text = script
    .replaceAll('\r\n', '\n')
    .replaceAll(
      copyWithRows,
      (_, copy: string, lines: string) => (rows.push(lines), `${copy}\n${lines.replaceAll(/.+/g, '')}`),
    )
    .replaceAll(/^\\(un)?restrict .*/gm, '')
  let at = 0
  for (const statement of statementsOf(text)) {
    at = text.indexOf(statement.text, at)
    const isCopy = /^COPY .* FROM stdin/i.test(statement.plain)
    const copied = isCopy ? [message('d', [Buffer.from(rows.shift() ?? '')]), message('c')] : []
    const { error } = engine.send(Buffer.concat([message('Q', [statement.text]), ...copied]))
    if (error !== undefined)
      return `${text.slice(0, at + /^(?:--.*\s*)*/.exec(statement.text)![0].length).split('\n').length}: ${error.message}`
    at += statement.text.length
  }
  if (engine.c['IsTransactionBlock']!()) return `${text.trimEnd().split('\n').length}: it ends without COMMIT`
  engine.run('DISCARD ALL')
  return undefined
}
