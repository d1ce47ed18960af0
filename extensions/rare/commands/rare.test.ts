import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { runHere } from '../../../cli/testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-rare-'))
const study = join(folder, 'buffer.yaml')
writeFileSync(
  study,
  `title: Buffer
system:
  clients: { part: open-clients, rate: 50/s, calls: web }
  web: { part: station, servers: 1, work: exponential(10ms) }
vary: { web.room: [3, 5, 6] }
`,
)

afterAll(() => rmSync(folder, { recursive: true }))

describe('meanwhile rare', () => {
  it('lists what can be a level', async () => {
    expect((await runHere('rare', study, '--list')).out).toMatch(/web\.waiting +the number of jobs waiting at web/)
  })

  it('takes --set for a factor that varies together with another', async () => {
    const file = join(folder, 'together.yaml')
    const factors = 'vary: { web.room: [3, 5], web.servers: [1, 2] }\ntogether: [[web.room, web.servers]]'
    writeFileSync(file, readFileSync(study, 'utf8').replace(/^vary: .*/m, factors))
    expect(await runHere('rare', file, '--list', '--set', 'web.room=4')).toMatchObject({ code: 0, err: '' })
  })

  it('refuses an unknown level before it writes anything', async () => {
    const { code, err } = await runHere('rare', study, '--level', 'web.insde', '--to', '5', '--out', join(folder, 'no'))
    expect([code, existsSync(join(folder, 'no'))]).toEqual([1, false])
    expect(err).toContain('Did you mean "web.inside"?')
  })

  it.each([
    ['4 3', '4,3'],
    ['2 * 2,1 + 2', '2 * 2,1 + 2'],
  ])('reads --levels "%s" as two levels', async (levels, read) => {
    const question = ['--level', 'web.inside', '--to', '5', '--before', 'web.inside == 0', '--set', 'web.room=6']
    const { err } = await runHere('rare', study, ...question, '--levels', levels, '--out', join(folder, 'levels'))
    expect(err).toContain(`--levels ${read}: expected values in order`)
  })

  // Starts three worker threads and draws a chart.
  it.runIf(process.env['MEANWHILE_LONG_TESTS'] !== undefined)(
    'has a row for each design point, equal for any workers',
    async () => {
      const question = ['--level', 'web.inside', '--to', '5', '--before', 'web.inside == 0']
      const ask = async (jobs: string) => {
        const size = ['--effort', '20', '--replications', '3', '--jobs', jobs]
        const ended = await runHere('rare', study, ...question, ...size, '--out', join(folder, jobs))
        const read = (file: string): string => readFileSync(join(folder, jobs, 'rare', file), 'utf8')
        return { ...ended, files: ['rare.csv', 'levels.csv', 'probability.svg'].map(read) }
      }
      const one = await ask('1')
      const two = await ask('2')
      expect(two.files).toEqual(one.files)
      expect(one.files[0]!.trim().split('\n')).toHaveLength(4)
      expect(one.code).toBe(2)
      expect(one.err).toContain('At web.room=3: web.inside cannot reach 5: web has room for 3 jobs.')
    },
  )
})
