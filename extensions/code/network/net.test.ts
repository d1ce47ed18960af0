import { describe, expect, it } from 'vitest'
import { type Around, bundleOf, runCode } from '../testing/run-code.ts'

const client = (port: number, then: string): string => `
  import net from 'node:net'
  const socket = net.connect(${port}, 'api').setEncoding('latin1')
  for (const event of ['data', 'timeout', 'end', 'error', 'close']) socket.on(event, (one) => console.log(event, String(one?.code ?? one ?? '').trim()))
  ${then}`
const logOf = async (code: Parameters<typeof runCode>[0], around: Around = {}): Promise<readonly string[]> =>
  (
    await runCode(code, {
      ...around,
      parts: { app: { calls: 'api' }, api: { part: 'station', servers: 9, work: '10ms' } },
    })
  ).log

describe('a socket to a part', () => {
  it('has each write served in turn, and answered as declared', async () => {
    const code = client(7, `socket.write('hello\\n'); setTimeout(() => socket.write('other\\n'), 1)`)
    expect(await logOf(code, { box: { respond: { api: { hello: 'world' } } } })).toEqual([
      '10 data world',
      '20 data OK',
    ])
  })

  it('gets the answer to what it has sent with its end', async () => {
    expect(await logOf(client(7, `socket.end('hello')`))).toEqual(['10 data OK', '10 end', '10 close false'])
  })

  it('times out when it is idle, and stays open', async () => {
    const log = await logOf(client(7, `socket.setTimeout(6).write('hello')`))
    expect(log).toEqual(['6 timeout', '10 data OK', '16 timeout'])
  })

  it.each([
    ['fail', ['0 end', '0 close false']],
    ['crash', ['0 error ECONNRESET', '0 close true']],
  ] as const)('is closed by a fault of the kind %s', async (kind, log) => {
    expect(await logOf(client(7, `socket.write('hello')`), { faults: [{ kind, part: 'api', at: 0 }] })).toEqual(log)
  })
})

describe('a protocol that parts do not speak', () => {
  const writes = (hex: string): string => client(7, `socket.write(Buffer.from('${hex}', 'hex'))`)

  it.each([
    [
      client(3306, ''),
      'app (app.ts:3) waits for api to greet it as a MySQL server, which is not simulated. Parts speak',
    ],
    [writes('414d515000000901'), 'speaks AMQP to api'],
    [writes('100000000100000000000000d4070000'), 'speaks MongoDB to api'],
    [writes('0000000a0012000200000000ffff'), 'speaks Kafka to api'],
    [writes('ff00'), 'speaks a binary protocol to api'],
  ])('ends the run: %#', async (code, text) => {
    await expect(logOf(code)).rejects.toThrow(text)
  })

  it('can be answered by a function of the user', async () => {
    const bundle = await bundleOf(writes('4100'), {
      'respond.ts': 'export const api = ({ bytes }) => bytes.subarray(0, 1)',
    })
    expect(await logOf(bundle)).toEqual(['10 data A'])
  })
})
