import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../../engine/index.ts'
import { Client, Server } from './server.ts'
import { callOf } from './commands/index.ts'
import { execute } from './command.ts'
import { CommandReader, encode, type Reply } from './resp.ts'

/** The reply to the last of some commands, with spaces for its line ends. */
function replyTo(script: string): string {
  const client = new Client(new Server(() => 1e12, new Simulation({ seed: '1' }).stream('redis')), () => {})
  const replies = script.split('; ').map((line) => execute(client, callOf(line.split(' '))!))
  return encode(replies.at(-1) as Reply, client.isResp3)
    .replaceAll('\r\n', ' ')
    .trim()
}

describe('commands', () => {
  it.each([
    ['set k a; set k b nx get', '$1 a'],
    ['set k 1 ex 9; incr k; ttl k', ':9'],
    ['set k 1 ex 9; set k 2; ttl k', ':-1'],
    ['set k 9223372036854775806; incr k', ':9223372036854775807'],
    ['set k 0.1; incrbyfloat k 0.2', '$3 0.3'],
    ['set k 1; lpush k a', '-WRONGTYPE Operation against a key holding the wrong kind of value'],
    ['get', "-ERR wrong number of arguments for 'get' command"],
    ['rpush k a; lpop k; exists k', ':0'],
    ['set k 1; select 1; get k', '$-1'],
    ['mset a:1 1 a:x 1 b:1 1; scan 0 match a:[0-9]', '*2 $1 0 *1 $3 a:1'],
    ['hello 3; hset k f v; hgetall k', '%1 $1 f $1 v'],
    ['zadd k 1 a 2 b 3 c; zrange k +inf (1 byscore rev limit 1 5 withscores', '*2 $1 b $1 2'],
    ['hello 3; zadd k 1.5 a; zpopmin k 1', '*1 *2 $1 a ,1.5'],
    ['multi; blpop k 0; exec', '*1 *-1'],
  ])('answer "%s" with "%s"', (script, reply) => expect(replyTo(script)).toBe(reply))
})

describe('the reader of commands', () => {
  it('finds the same commands wherever the bytes are cut', () => {
    const bytes = Buffer.from('*2\r\n$3\r\nget\r\n$2\r\n\r\n\r\n*1\r\n$0\r\n\r\n')
    for (let cut = 0; cut <= bytes.length; cut++) {
      const reader = new CommandReader()
      const commands = [bytes.subarray(0, cut), bytes.subarray(cut)].flatMap((part) => reader.read(part))
      expect(commands).toEqual([['get', '\r\n'], ['']])
    }
  })

  it('takes nothing but arrays of bulk strings', () => {
    expect(new CommandReader().read(Buffer.from('*1\r\n:1\r\n'))).toBeUndefined()
  })
})
