import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { runHere } from './testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'own-code-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

write('wait.json', '10')
write(
  'app.ts',
  `import { readFileSync } from 'node:fs'
const wait = Number(readFileSync('wait.json', 'utf8'))
export default async function serve() {
  if (process.env.MODE === 'bad') setTimeout(() => { throw new Error('boom') })
  await new Promise((done) => setTimeout(done, wait))
}`,
)
const study = write(
  'app.yaml',
  `title: App
system:
  clients: { part: open-clients, rate: 10/s, calls: app }
  app: { code: ./app.ts, work: 50ms, env: { MODE: good } }
vary: { app.env.MODE: [bad, good] }
run: { warmUp: 0s, horizon: 5s, replications: 1 }
`,
)

describe('a system with code on the command line', () => {
  const out = join(folder, 'out')

  it('has its other runs done when the code ends one, and says briefly which and why', async () => {
    const { code, err } = await runHere('sweep', study, '--out', out, '--jobs', '1')
    expect(code).toBe(2)
    expect(err).toMatch(/\(app.env.MODE=bad; seed "1", replication 0\) at t=[\d.]+ s failed: app \(app.ts:4\) .*boom/)
    expect(readFileSync(join(out, 'runs.csv'), 'utf8')).toMatch(/,good,.*,horizon,/)
  })

  it('names the file for which runs are repeated, and is not packed with it', async () => {
    await runHere('sweep', study, '--out', out, '--jobs', '1')
    write('wait.json', '20')
    expect((await runHere('why', study, '--results', out)).out).toMatch(/the code has changed: .\/wait.json$/m)
    const { code, err } = await runHere('pack', out, '--study', study, '-o', join(folder, 'app.zip'))
    expect([code, err]).toEqual([1, expect.stringContaining('./wait.json')])
  })

  it('is told how many copies an overloaded box needs', async () => {
    const { err } = await runHere('run', study, '--set', 'clients.rate=50/s', '--set', 'app.env.MODE=good')
    expect(err).toContain('50/s arrive, and it handles 20/s (copies: 1). app.copies=3 would be enough.')
  })

  it('is told how a box gets a parameter that it lacks', async () => {
    expect((await runHere('run', study, '--set', 'app.copies=3')).err).toContain('give app "copies: 1"')
    expect((await runHere('run', study, '--set', 'app.env.PORT=3')).err).toContain('give app a default under "env"')
  })

  it('is planned in copies of the box', async () => {
    const load = ['--load', '5x', '--for', '10s', '--replications', '3', '--jobs', '1']
    const { code, out: said } = await runHere('plan', study, ...load, '--until', 'clients.meanLatency <= 500ms')
    expect([code, said]).toEqual([0, expect.stringMatching(/app.copies\W+3\b/)])
  })

  it('is shown the place of a file that is not there', async () => {
    const missing = write('missing.yaml', readFileSync(study, 'utf8').replace('./app.ts', './ap.ts'))
    expect((await runHere('describe', missing)).err).toContain('missing.yaml:4:16: there is no file "./ap.ts"')
  })

  it('has its keys described', async () => {
    expect((await runHere('describe', 'code')).out).toMatch(/^hosts .*^work .*^copies /ms)
  })
})
