import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { divide } from '../../run/store/sharing.ts'
import { studyToShare, surroundingsOf } from './study-sources.ts'

async function sourcesOf(...given: Parameters<typeof studyToShare>) {
  const study = await studyToShare(...given)
  return study.sources(divide(study.items, []))
}

let folder: string
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'meanwhile-sources-'))))
afterEach(() => rmSync(folder, { recursive: true }))

function write(path: string, content: string | Uint8Array): string {
  const file = join(folder, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, content)
  return file
}

it('of a study are the study in the bytes that it has, and extracts of its data', async () => {
  write('visits.csv', 'at\n0.5\n1\n')
  const text = 'model: queueing/mmc\ntitle: Besuche für später\nfix: { arrivalRate: trace(visits.csv at) }\n'
  const bytes = Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from(text, 'utf16le')])
  const { name, files } = await sourcesOf(write('visits.yaml', bytes))
  expect([name, [...files.keys()]]).toEqual(['study.yaml', ['study.yaml', 'data-extracts.json']])
  expect(Buffer.from(files.get(name)!).equals(bytes)).toBe(true)
})

it('hold the columns that a setting of the sweep names', async () => {
  write('visits.csv', 'at\n0.5\n1\n')
  const study = write('visits.yaml', 'model: queueing/mmc\ntitle: Visits\n')
  for (const path of ['visits.csv', join(folder, 'visits.csv')]) {
    const { taken, unreachable } = await sourcesOf(study, { arrivalRate: `trace(${path} at)` })
    expect([taken, unreachable]).toEqual([[`of ${path}, the column "at" (2 rows)`], []])
  }
})

it('lie to one another as they did, with all that parts of the user import', async () => {
  write('lib/wide.ts', 'export const wide = 3\n')
  write(
    'parts/door.ts',
    `import { count } from 'meanwhile/models'
import { definePart } from 'meanwhile/parts'
import { wide } from '../lib/wide.ts'
export default definePart({
  name: 'door', title: 'A door.', calls: 'nobody', parameters: { width: count(wide, 'people', 'At a time.') }, metrics: {},
  make: (sim, { name }) => ({ name, seen: {}, inside: 0, *call() { yield* sim.delay(1); return { ok: true } } }),
})`,
  )
  const study = write(
    'work/doors.yaml',
    `title: Doors
system: { clients: { part: open-clients, rate: 1/s, calls: door }, door: { part: ../parts/door.ts } }
design: doors.csv\n`,
  )
  write('work/doors.csv', 'door.width\n1\n2\n')
  const { name, files } = await sourcesOf(study)
  expect(name).toBe('work/study.yaml')
  expect([...files.keys()].sort()).toEqual(['lib/wide.ts', 'parts/door.ts', 'work/doors.csv', 'work/study.yaml'])
})

it('have the package of Meanwhile that the project was installed from, unless another copy is running', async () => {
  write('package.json', '{ "dependencies": { "meanwhile": "file:vendor/meanwhile-9.tgz" } }')
  write('vendor/meanwhile-9.tgz', 'packed')
  write(
    'models/sea/tide/model.mjs',
    `export default { name: 'sea/tide', title: 'Tide', source: 's', parameters: {}, metrics: { high: { unit: 'm', doc: 'High.' } }, run: { warmUp: 0, horizon: 1, replications: 1 }, build: () => () => ({ high: 1 }) }`,
  )
  write('models/sea/tide/notes.txt', 'mine')
  const { study, name } = await sourcesOf(write('studies/tide.yaml', 'model: sea/tide\ntitle: Tide\n'))
  expect(name).toBe('studies/study.yaml')
  expect(surroundingsOf(study).program).toBeUndefined()
  mkdirSync(join(folder, 'node_modules'), { recursive: true })
  symlinkSync(packageRoot, join(folder, 'node_modules/meanwhile'), 'junction')
  const { program, files } = surroundingsOf(study)
  expect(program).toMatchObject({ name: 'vendor/meanwhile-9.tgz' })
  expect([...files.keys()]).toEqual(['package.json'])
})
