import { describe, expect, it } from 'vitest'
import { bundleOf, runCode } from '../../testing/run-code.ts'

const bundle = await bundleOf(
  `import { createClient } from 'redis'
  const log = (...values) => console.log(JSON.stringify(values))
  const client = createClient({ url: 'redis://user:secret@redis/1', RESP: Number(process.env.RESP) }).on('error', () => {})
  await client.connect()
  log(...(await client.multi().hSet('h', { a: 1 }).hGetAll('h').zAdd('z', { value: 'm', score: 1.5 }).zRangeWithScores('z', 0, -1).exec()))
  log(await client.eval('return 1', { keys: ['k'], arguments: ['7'] }), await client.eval('fail').catch(({ message }) => message))
  const subscriber = await client.duplicate().on('error', () => {}).connect()
  await subscriber.subscribe('news', (text) => log(text))
  setTimeout(async () => log(await client.publish('news', 'back'), await client.exists('h')), 5000)`,
  {
    'respond.ts': `export const redis = async ({ command, args }) => (args[0] === 'fail' ? new Error('ERR no') : [command, ...args.slice(2)])`,
  },
)

describe('node-redis', () => {
  it.each([2, 3])(
    'runs transactions and declared scripts, and subscribes again after a crash, in RESP%i',
    async (RESP) => {
      const { log } = await runCode(bundle, {
        box: { env: { RESP } },
        parts: { app: { calls: 'redis' }, redis: { part: 'station', work: '1ms' } },
        faults: [{ kind: 'crash', part: 'redis', at: '1s', for: '500ms' }],
      })
      expect(log.map((line) => JSON.parse(line.replace(/^\S+/, '')))).toEqual([
        [1, { a: '1' }, 1, [{ value: 'm', score: 1.5 }]],
        [['EVAL', 'k', '7'], 'ERR no'],
        ['back'],
        [1, 0],
      ])
    },
  )
})
