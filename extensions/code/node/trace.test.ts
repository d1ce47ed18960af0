import { expect, it } from 'vitest'
import { runCode } from '../testing/run-code.ts'

it('counts what a server does for its request, not for the first one of the connection', async () => {
  const source = `require('http').createServer((request, response) => {
    const id = request.url.slice(1)
    console.log(id)
    request.resume().on('end', () => setTimeout(() => (console.log(id), response.end()), 1))
  }).listen(80)`
  const clients = { part: 'open-clients', rate: '20/s', calls: 'app' }
  const { trace } = await runCode(source, { parts: { clients, app: { request: 'POST /{id} {"a": 1}' } }, horizon: 1 })
  const lines = trace.filter(({ kind }) => kind === 'log')
  expect(lines.length).toBeGreaterThan(10)
  expect(lines.map(({ request }) => String(request))).toEqual(lines.map(({ text }) => text))
})
