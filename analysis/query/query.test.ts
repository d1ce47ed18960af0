import { cpSync, mkdirSync, readdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { writeWholeFile } from '../atomic-file.ts'
import { runsText } from '../csv/runs-text.ts'
import { summaryText } from '../csv/summary-text.ts'
import { buildManifest, writeManifest } from '../manifest.ts'
import type { StudyDescription } from '../record.ts'
import { sampleRuns, sampleStudy } from '../testing/sample-study.ts'
import { summarise } from '../summary.ts'
import { sqlText, withDuckDb } from './duckdb.ts'
import { queryResults, writeParquet } from './query.ts'
import { resultsFolders } from './results-folders.ts'

const hasDuckDb = await import('@duckdb/node-api').then(
  () => true,
  () => false,
)

let root = ''
const folders: string[] = []
beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'meanwhile-query-'))
  for (const name of ['a', 'b']) folders.push(results(name))
})
afterAll(() => rmSync(root, { recursive: true }))

/** A results folder; point ids are digits only, as a hash may happen to be. */
function results(name: string, study: StudyDescription = { ...sampleStudy, name }, runs = sampleRuns()): string {
  const folder = join(root, name)
  const records = runs.map((run) => ({
    ...run,
    study: name,
    point: `00${run.parameters['servers']}e${run.point.slice(-1)}`,
  }))
  mkdirSync(folder)
  writeWholeFile(join(folder, 'runs.csv'), runsText(study, records))
  writeWholeFile(join(folder, 'summary.csv'), summaryText(study, summarise(study, records)))
  writeManifest(
    folder,
    buildManifest({ command: 'test', version: '0', study, records, code: { commit: null, dirty: null } }),
  )
  return folder
}

/** The rows of a query on a Parquet file, in a database that is not confined. */
const fromParquet = (file: string, columns = '*'): Promise<unknown> =>
  withDuckDb(async (connection) =>
    (await connection.runAndReadAll(`select ${columns} from ${sqlText(file)}`)).getRowsJS(),
  )

describe.skipIf(!hasDuckDb)('a query', () => {
  it('sees the runs of several folders', async () => {
    const sql =
      'select folder, count(*) as n, sum(meanWait) as wait, min(point) as point from runs group by 1 order by 1'
    const { columns, rows } = await queryResults(sql, folders)
    expect(columns).toEqual(['folder', 'n', 'wait', 'point'])
    expect(rows.map((row) => row.slice(1))).toEqual([
      [12, expect.closeTo(13.2, 9), '001e5'],
      [12, expect.closeTo(13.2, 9), '001e5'],
    ])
  })

  it.each([
    ['select 1 as a; select 2 as b', [[2]]],
    ['create table few as from runs limit 3; select 1; select count(*) from few; -- the end', [[3]]],
    ['select * from runs; show tables', [['runs']]],
  ])('gives the answer of the last statement of %s', async (sql, rows) => {
    expect((await queryResults(sql, folders)).rows).toEqual(rows)
  })

  it('sees the levels of keys as columns, and none in a study without keys', async () => {
    const metrics = [
      { name: 'wait[0.5]', unit: 's', doc: '', by: 'size' },
      { name: 'clients.read.latency', unit: 's', doc: '', class: 'read' },
    ]
    const runs = sampleRuns().map((run) => ({ ...run, responses: { 'wait[0.5]': 2, 'clients.read.latency': 3 } }))
    const keyed = results('keyed', { ...sampleStudy, name: 'keyed', metrics }, runs)
    const sql = 'select distinct metric, size, class, estimate from levels order by all'
    expect((await queryResults(sql, [folders[0]!, keyed])).rows).toEqual([
      ['clients.latency', null, 'read', 3],
      ['wait', 0.5, null, 2],
    ])
    await expect(queryResults('select "wait[0.5]" from runs', [keyed])).rejects.toThrow('is "wait[0_5]", because')
    rmSync(keyed, { recursive: true })
  })

  it('sees the summary, and the long table with units', async () => {
    const summary = await queryResults(
      "select servers, estimate from summary where metric = 'utilisation' and load = 0.9",
      [folders[0]!],
    )
    expect(summary.rows).toEqual([
      [2, 0.9],
      [1, 0.9],
    ])
    const long = await queryResults('select metric, unit, count(value) from long group by all order by all', [
      folders[0]!,
    ])
    expect(long.rows).toEqual([
      ['meanWait', 's', 12],
      ['utilisation', '1', 12],
    ])
  })

  it('can be kept as Parquet', async () => {
    const file = join(root, 'new', 'runs.parquet')
    await writeParquet(file, 'select * from runs;', folders)
    expect(readFileSync(file).subarray(0, 4).toString()).toBe('PAR1')
    expect(await fromParquet(file, 'count(*), max(servers)')).toEqual([[24n, 2]])
  })

  it('can be kept whatever remarks it has', async () => {
    const file = join(root, 'remarks.parquet')
    const sql = "select '-- no remark' as text, count(*) as n -- of all\nfrom runs; /* all */ -- the end"
    await writeParquet(file, sql, folders)
    expect(await fromParquet(file)).toEqual([['-- no remark', 24n]])
  })

  it('has a column for each name, though SQL takes names for equal in any case', async () => {
    const study = {
      ...sampleStudy,
      name: 'cases',
      metrics: ['webServer.load', 'webserver.load', 'Value'].map((name) => ({ name, unit: '1', doc: '' })),
    }
    const records = sampleRuns().map((run) => ({
      ...run,
      study: 'cases',
      responses: { 'webServer.load': 1, 'webserver.load': 2, Value: 3 },
    }))
    const folder = results('cases', study, records)
    const ask = async (sql: string): Promise<unknown> => (await queryResults(sql, [folder])).rows
    expect(await ask('select distinct webServer_load, webserver_load_2, value from runs')).toEqual([[1, 2, 3]])
    expect(await ask('select distinct metric, value from long order by value')).toEqual([
      ['webServer.load', 1],
      ['webserver.load', 2],
      ['Value', 3],
    ])
    const file = join(root, 'cases.parquet')
    await writeParquet(file, 'from runs', [folder])
    expect(await fromParquet(file, 'sum(webServer_load), sum(webserver_load_2)')).toEqual([[12, 24]])
  })

  it('tells what is wrong with the SQL, and which tables there are', async () => {
    await expect(queryResults('selec 1', folders)).rejects.toThrow(
      /syntax error at or near "selec"[^]*runs: one row per run/,
    )
    await expect(queryResults('select waits from runs', folders)).rejects.toThrow(
      /"waits" not found[^]*meanwhile sql "describe runs"/,
    )
  })

  it('has to ask something', async () => {
    for (const sql of ['', ' ;', '-- a remark'])
      await expect(queryResults(sql, folders)).rejects.toThrow('The query is empty; expected SQL, such as: select')
  })

  it.each([
    "copy (from runs) to 'FILE'",
    "create table t as from runs; copy t to 'FILE'",
    "copy runs to 'FOLDER/new.csv'",
    "copy runs to 'FOLDER' (partition_by servers, overwrite)",
    "explain analyze copy (from runs) to 'FILE'",
    "prepare p as copy (from runs) to 'FILE'; execute p",
    "with c as (/* /* */ ' */ copy (select 1 x) to 'FILE') select 1",
    "select 1) to 'FILE'; copy (select 1",
    "attach 'FOLDER/new.db' as mine",
    "export database 'FOLDER/new'",
    "pragma enable_profiling='json'; set profiling_output='FILE'; select count(*) from runs",
    "pragma profiling_output='FILE'; pragma enable_profiling='json'; select count(*) from runs",
    "call enable_profiling(format = 'json', save_location = 'FILE'); select count(*) from runs",
    "call enable_logging(storage = 'file', storage_path = 'FILE'); select count(*) from runs",
    "set log_query_path = 'FILE'; select 1",
    "set enable_external_access = true; copy runs to 'FILE'",
    "from read_text('FILE')",
  ])('is refused, and changes no file: %s', async (text) => {
    const folder = mkdtempSync(join(root, 'mine-'))
    const file = join(folder, 'notes.json')
    writeFileSync(file, 'my notes')
    const sql = text.replaceAll('FILE', file).replaceAll('FOLDER', folder)
    await expect(queryResults(sql, folders)).rejects.toThrow('DuckDB says')
    await expect(writeParquet(join(folder, 'answer.parquet'), sql, folders)).rejects.toThrow('DuckDB says')
    expect(readdirSync(folder)).toEqual(['notes.json'])
    expect(readFileSync(file, 'utf8')).toBe('my notes')
  })

  it('cannot replace the file of its table, and says how to save a result', async () => {
    const file = join(folders[0]!, 'runs.csv')
    const before = readFileSync(file, 'utf8')
    await expect(queryResults(`copy (from runs limit 1) to '${file}' (use_tmp_file false)`, folders)).rejects.toThrow(
      'cannot read or write files. To save its result, use --csv',
    )
    expect(readFileSync(file, 'utf8')).toBe(before)
  })

  it('may have several statements, and any word as a name', async () => {
    const ask = async (sql: string): Promise<unknown> => (await queryResults(sql, folders)).rows
    expect(await ask('select min(replication) as copy, max(servers) as to from runs')).toEqual([[0, 2]])
    expect(await ask('create table t as from runs; select count(*) from t;')).toEqual([[24]])
    expect(await ask('prepare p as select count(*) from runs; execute p')).toEqual([[24]])
  })

  it.each(['servers=many', 'metric=x/load=7', '[a]', '?', '*', "it's", 'back\\[a]'])(
    'gives the same answer in a folder named %s',
    async (name) => {
      const parent = mkdtempSync(join(root, 'names-'))
      const folder = join(parent, name)
      cpSync(folders[0]!, folder, { recursive: true })
      cpSync(folders[1]!, join(parent, 'a'), { recursive: true })
      for (const table of ['runs', 'summary', 'levels', 'long']) {
        const sql = `select * exclude (folder) from ${table} order by all`
        expect(await queryResults(sql, [folder])).toEqual(await queryResults(sql, [folders[0]!]))
      }
      const file = join(root, `${basename(parent)}.parquet`)
      await writeParquet(file, 'from runs', [folder])
      expect(await fromParquet(file, 'distinct study, max(servers) over (), folder')).toEqual([['a', 2, folder]])
      rmSync(parent, { recursive: true })
    },
  )

  it.each(['=1+1', "'=1+1", "'plain", '@home', '-f(x)'])(
    'sees the text %s without the escape of the CSV',
    async (name) => {
      const folder = results(name)
      for (const table of ['runs', 'summary', 'long'])
        expect((await queryResults(`select distinct study from ${table}`, [folder])).rows).toEqual([[name]])
      rmSync(folder, { recursive: true })
    },
  )

  it('reads comments and strings as DuckDB does', async () => {
    const file = join(root, 'open.parquet')
    const harmless = `select 'export database', '(copy to', copy similar to 'ä.' from (select 'ä€' as copy); -- copy to`
    expect((await queryResults(harmless, folders)).rows).toEqual([['export database', '(copy to', true]])
    await expect(queryResults('select 1 /* open', folders)).rejects.toThrow('The query cannot be run')
    await expect(writeParquet(file, 'select 1 /* open', folders)).rejects.toThrow('The query cannot be run')
    await expect(queryResults('/* a /* b */ c */;', folders)).rejects.toThrow('The query is empty')
  })

  it('names the file and the line that cannot be read', async () => {
    const folder = results('broken')
    const file = join(folder, 'runs.csv')
    const lines = readFileSync(file, 'utf8').split('\n')
    writeFileSync(file, [...lines.slice(0, 3), lines[3]!.replace(/,[^,]*,horizon/, ',many,horizon'), ''].join('\n'))
    await expect(queryResults('select sum(events) from runs', [folder])).rejects.toThrow(
      /runs\.csv, line 4: the file cannot be read/,
    )
    writeFileSync(file, lines.join('\n').slice(0, -5))
    await expect(queryResults('select * from runs', [folder])).rejects.toThrow(
      `${file}, line 13: the file is truncated here`,
    )
    rmSync(file)
    await expect(queryResults('select * from runs', [folder])).rejects.toThrow(
      `Cannot read ${file}: there is no such file`,
    )
  })
})

describe('without DuckDB', () => {
  it('says that version 1 is too old', async () => {
    const old = async () => ({ version: () => 'v1.5.5' }) as never
    await expect(queryResults('from runs', folders, old)).rejects.toThrow('version 1 is too old')
  })

  it('says what to install and what works nevertheless', async () => {
    const missing = (): never => {
      throw Object.assign(new Error('Cannot find package'), { code: 'ERR_MODULE_NOT_FOUND' })
    }
    await expect(queryResults('select 1', folders, async () => missing())).rejects.toThrow(
      /DuckDB, which is not installed. Run "npm install @duckdb\/node-api@latest" in .* --global .* CSV needs nothing more/,
    )
  })
})

describe('results folders', () => {
  it('are found below a folder, in the order of their names', () => {
    expect(resultsFolders(root).slice(0, 2)).toEqual(folders)
    expect(resultsFolders(folders[0]!)).toEqual([folders[0]])
  })

  it('need a manifest', () => {
    const folder = join(root, 'no-manifest')
    mkdirSync(folder)
    expect(() => resultsFolders(folder)).toThrow(
      `${folder} holds no results: there is no manifest.json in it or below.`,
    )
    writeFileSync(join(folder, 'runs.csv'), '')
    expect(() => resultsFolders(folder)).toThrow('though there is a runs.csv')
    expect(() => resultsFolders(join(root, 'nowhere'))).toThrow('There is no results folder')
    expect(() => resultsFolders(join(folder, 'runs.csv'))).toThrow('is a file; expected a results folder')
  })
})
