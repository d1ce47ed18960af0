import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, expect, it } from 'vitest'
import { planOf } from '../../../experiments/study/design/plan.ts'
import { messageOf, messageText } from '../workers/protocol.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { runForPage } from './run-for-page.ts'

const folder = mkdtempSync(join(tmpdir(), 'for-page-'))
const system = { clients: { part: 'open-clients', calls: 'app' }, app: { code: './app.ts' } }
const content = { title: 'App', system, run: { warmUp: '0s', horizon: '1s' } }
writeFileSync(join(folder, 'app.ts'), 'export default () => new Promise((done) => setTimeout(done, 125))')
writeFileSync(join(folder, 'app.yaml'), JSON.stringify(content))
const study = await loadStudy(join(folder, 'app.yaml'))
const server = createServer(runForPage(study)).listen(0, '127.0.0.1')
await once(server, 'listening')
const { port } = server.address() as AddressInfo
afterAll(() => {
  server.close()
  rmSync(folder, { recursive: true })
})

const task = { study: JSON.stringify(content), spec: planOf(study).specs[0]! }
const ofPage = { origin: `http://127.0.0.1:${port}` }

async function post(message: object, headers: Record<string, string> = ofPage): Promise<[number, string]> {
  const sent = request({ host: '127.0.0.1', port, method: 'POST', headers, agent: false }).end(messageText(message))
  const [response] = (await once(sent, 'response')) as [IncomingMessage]
  return [response.statusCode!, await text(response)]
}

it('runs the code of its study, whatever program a message names', async () => {
  const spec = { ...task.spec, program: 'other', files: { other: 'throw new Error("other")' } }
  const [, lines] = await post({ ...task, spec })
  expect(messageOf(lines.trim().split('\n').at(-1)!)).toMatchObject({
    responses: { 'clients.meanLatency': expect.closeTo(0.125, 9) },
  })
})

it('refuses another system', async () => {
  const other = JSON.stringify({ ...content, system: { ...system, app: { code: './other.ts' } } })
  expect(await post({ ...task, study: other })).toEqual([409, expect.stringContaining('app.yaml')])
})

it('refuses requests that are not from its own page', async () => {
  for (const headers of [{}, { origin: 'http://site.test' }, { origin: 'http://site.test', host: 'site.test' }])
    expect(await post(task, headers as Record<string, string>)).toEqual([403, ''])
})
