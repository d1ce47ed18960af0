import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { runHere } from '../../../cli/testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'calibrate-'))
afterAll(() => rmSync(folder, { recursive: true }))

describe('meanwhile calibrate', () => {
  it('exits with 2 if the model does not fit, and writes that into JSON and the study', async () => {
    const [study, table, out] = ['pool.yaml', 'pauses.csv', 'found.yaml'].map((name) => join(folder, name)) as [
      string,
      string,
      string,
    ]
    const parts = [
      'clients: { part: open-clients, calls: web }',
      'web: { part: station, servers: 4, work: "lognormal(30ms, 0.5)" }',
    ]
    writeFileSync(study, `system: { ${parts.join(', ')} }\n`)
    // A service that pauses now and then: its tail grows with the load, and its median does not.
    writeFileSync(table, 'rate,p50 (ms),p99 (ms)\n20,18.2,75\n80,19.2,245\n')
    const options = ['--unknown', 'web.work', '--requests', '2000', '--jobs', '1', '--results', join(folder, 'runs')]
    const ended = await runHere(
      'calibrate',
      study,
      '--measured',
      table,
      ...options,
      '--no-chart',
      '--json',
      '--out',
      out,
    )
    expect(ended).toMatchObject({ code: 2, err: expect.stringContaining('The model does not fit') })
    expect(JSON.parse(ended.out)).toMatchObject({ calibrated: { range: ['20/s', '80/s'], fit: 'does not fit' } })
    expect(readFileSync(out, 'utf8')).toContain('fit: does not fit')
    expect((await runHere('lint', out)).out).toContain('The calibrated model does not fit')
  })
})
