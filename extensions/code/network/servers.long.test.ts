import { beforeAll, describe, expect, it } from 'vitest'
import { codeKindOf } from '../../../models/framework/model/description.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import { bundleOf, runCode } from '../testing/run-code.ts'

const hono = `
  import { Hono } from 'hono'
  const app = new Hono()
  app.get('/users/:id', async (c) => c.json({ id: c.req.param('id'), ...(await (await fetch('http://db/')).json()) }))
  app.post('/users', async (c) => c.json(await c.req.json(), 201))
  app.get('/throw', () => { throw new Error('no') })`

const servers = {
  express: `
    import express from 'express'
    const app = express().use(express.json())
    app.get('/users/:id', async (req, res) => res.json({ id: req.params.id, ...(await (await fetch('http://db/')).json()) }))
    app.post('/users', (req, res) => res.status(201).json(req.body))
    app.get('/throw', () => { throw new Error('no') })
    app.listen(3000)`,
  fastify: `
    import Fastify from 'fastify'
    const app = Fastify()
    app.get('/users/:id', async ({ params }) => ({ id: params.id, ...(await (await fetch('http://db/')).json()) }))
    app.post('/users', async ({ body }, reply) => reply.code(201).send(body))
    app.get('/throw', () => { throw new Error('no') })
    await app.listen({ port: 3000 })`,
  'Hono on Node': `${hono}; import { serve } from '@hono/node-server'; serve(app)`,
  'Hono as an export': `${hono}; export default app`,
}

const db = { part: 'station', servers: 'unlimited', work: '10ms' }

describe.each(Object.entries(servers))('%s', (_, source) => {
  let bundle: CodeBundle
  beforeAll(async () => void (bundle = await bundleOf(source)))

  it('answers other code with its routes, bodies and errors', async () => {
    const { log } = await runCode(
      `const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"name":"Åse"}' }
      for (const [path, init] of [['/users/7'], ['/users', post], ['/users/7', { method: 'HEAD' }], ['/throw'], ['/none']]) {
        const response = await fetch('http://web' + path, init)
        console.log('got', response.status, response.ok ? await response.text() : '')
      }`,
      {
        others: [{ name: 'web', bundle, respond: { db: { '/': { name: 'Ann' } } } }],
        parts: { app: { calls: 'web' }, web: { part: codeKindOf('web'), work: '1ms', calls: 'db' }, db },
      },
    )
    expect(log.filter((line) => /^\d+ got/.test(line))).toEqual([
      '11 got 200 {"id":"7","name":"Ann"}',
      '12 got 201 {"name":"Åse"}',
      '23 got 200',
      '24 got 500',
      '25 got 404',
    ])
  })

  it('serves concurrent clients, passes their classes on, and repeats its run', async () => {
    const parts = {
      clients: { part: 'open-clients', rate: '200/s', class: 'a 50%, b 50%', calls: 'app' },
      app: { request: 'GET /users/{id}', calls: 'db' },
      db: { ...db, byClass: { b: { work: '30ms' } } },
    }
    const run = () => runCode(bundle, { parts, horizon: 0.4, isTraced: false })
    const { responses, fingerprint } = await run()
    expect(responses['app.failed']).toBe(0)
    expect(responses['clients.a.meanLatency']).toBeCloseTo(0.01, 12)
    expect(responses['clients.b.meanLatency']).toBeCloseTo(0.03, 12)
    expect((await run()).fingerprint).toBe(fingerprint)
  })
})
