import { isCodeBox, type SqlOfStudy } from './code-box.ts'
import { wrong } from './part-values.ts'
import { isMap, type Place } from '../text/place.ts'

/** The names under `calls` of a part. */
const calledBy = (part: Place): string[] =>
  [part.at('calls').value ?? []].flat().map((call) => String(isMap(call) ? call['to'] : call))

/** The parts with `sql` that a call to a part can reach. Other code makes its own connections, so the search ends there. */
function databasesBehind(system: Place, called: string): string[] {
  const reached = new Set([called])
  for (const name of reached)
    if (!isCodeBox(system.at(name).value) && system.at(name, 'sql').value === undefined)
      for (const next of calledBy(system.at(name))) reached.add(next)
  return [...reached].filter(
    (name) => system.at(name, 'part').value === 'station' && system.at(name, 'sql').value !== undefined,
  )
}

/**
 * Reads the `sql` of a part.
 * @throws {StudyError} if it is malformed, or no code can use it
 */
export function readSql(system: Place, part: string): SqlOfStudy {
  const place = system.at(part, 'sql')
  if (system.at(part, 'part').value !== 'station')
    throw place.keyError('only a station has "sql"; move it to the station that represents the database')
  const boxes = Object.keys(system.value as object).filter((name) => isCodeBox(system.at(name).value))
  if (!boxes.some((box) => calledBy(system.at(box)).some((called) => databasesBehind(system, called).includes(part))))
    throw place.keyError(`no box of code calls ${part}, so nothing sends it SQL; remove "sql"`)
  const { value } = place
  const places = value === 'empty' ? [] : Array.isArray(value) ? value.map((_, i) => place.at(i)) : [place]
  const scripts = places.map((at) => {
    if (typeof at.value === 'string' && at.value.trim() !== '') return { path: at.value, place: at }
    throw wrong(at, 'paths of SQL files, such as [schema.sql, seed.sql], or "empty"')
  })
  return { part, scripts, place }
}

/**
 * The databases of a box, by the parts that it calls to reach them.
 * @throws {StudyError}
 */
export function readDatabases(system: Place, box: string): Record<string, SqlOfStudy> {
  const entries = calledBy(system.at(box)).flatMap((called) => {
    const [part, other] = databasesBehind(system, called)
    if (part === undefined) return []
    if (other !== undefined)
      throw system
        .at(other, 'sql')
        .keyError(`${called} leads to two databases, ${part} and ${other}; keep one "sql", which both then serve`)
    const declared = system.at(box, 'respond', called)
    if (declared.value !== undefined)
      throw declared.keyError(`the rows of ${called} come from "sql"; remove one of the two`)
    return [[called, readSql(system, part)] as const]
  })
  return Object.fromEntries(entries)
}
