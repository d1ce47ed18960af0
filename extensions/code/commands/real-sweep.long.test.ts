import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { runHere } from '../../../cli/testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'real-sweep-'))
afterAll(() => rmSync(folder, { recursive: true }))
writeFileSync(join(folder, 'app.js'), 'export default () => {}')

function study(name: string, horizon: string): string {
  const text = `title: App
system:
  clients: { part: open-clients, rate: 100/s, calls: app }
  app: { code: ./app.js }
vary: { clients.rate: [100/s, 200/s] }
run: { warmUp: 0s, horizon: ${horizon}, replications: 1 }
measure: [clients.throughput, app.meanWait]
charts: [{ id: load, kind: line, x: clients.rate, y: clients.throughput }]
`
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

describe('sweep --real', () => {
  const file = study('short.yaml', '100ms')
  const out = join(folder, 'out')

  it('says how long it takes, marks its results, and draws them over the simulated ones', async () => {
    const { code, err } = await runHere('sweep', file, '--real', '--out', out, '--jobs', '1')
    expect(err).toContain('2 runs for real, one at a time: about 200ms. Files are real')
    expect(code).toBe(0)
    expect(JSON.parse(readFileSync(join(out, 'manifest.json'), 'utf8')).study.real).toBe(true)
    expect((await runHere('methods', out)).out).toMatch(/^We measured the code/)
    expect(readFileSync(join(out, 'charts', 'measured', 'load.csv'), 'utf8')).toContain('measured')
    const compared = await runHere('compare', join(out, 'simulated'), out, '--all')
    expect(compared.out).toContain('clients.throughput')
    expect(compared.out).not.toContain('app.meanWait')
  })

  it('is never taken for a simulated sweep', async () => {
    const id = readFileSync(join(out, 'runs.csv'), 'utf8').split('\n')[1]!.slice(0, 16)
    expect((await runHere('sweep', file, '--out', out)).err).toContain('with --real; this is study')
    expect((await runHere('rerun', id, '--results', out)).err).toContain('was measured in real time')
    for (const command of ['reproduce', 'pack'])
      expect((await runHere(command, out)).err).toContain('was measured in real time')
    expect(readFileSync(join(out, 'simulated', 'runs.csv'), 'utf8')).not.toContain(id)
  })

  it('takes its own number of replications, which a simulated sweep does not', async () => {
    const planned = await runHere(
      'sweep',
      file,
      '--real',
      '--replications',
      '4',
      '--plan',
      '--out',
      join(folder, 'four'),
    )
    expect(planned.out).toContain('8 runs for real')
  })

  it('refuses what would take too long before it makes a folder, and a model without code', async () => {
    const long = await runHere('sweep', study('long.yaml', '90min'), '--real', '--out', join(folder, 'long'))
    expect(long).toMatchObject({ code: 1, err: expect.stringContaining('2 runs would take 3h') })
    expect(existsSync(join(folder, 'long'))).toBe(false)
    expect((await runHere('run', 'queueing/mmc', '--real')).err).toContain('has no box with "code"')
  })
})
