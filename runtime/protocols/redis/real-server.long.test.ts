import { connect } from 'node:net'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { redisProblem, type RedisServer, startRedis } from '../../../cli/testing/servers.ts'
import { type RandomStream, Simulation } from '../../../engine/index.ts'
import { Client, Server } from './server.ts'
import { callOf, commands } from './commands/index.ts'
import { execute } from './command.ts'
import { encode, type Reply } from './resp.ts'

/** What each capital in a form may stand for. Times are long, and numbers have few binary digits, so that the clock and the version do not matter. */
const choices: Readonly<Record<string, string>> = {
  K: 'a b c d',
  V: 'x y z 1 -7 2.5 9223372036854775807 ÿ\r\n',
  I: '0 1 2 -1 -2 5 -9 1 0 x',
  F: '0 1 2 2.5 -3 0.25 inf -inf 1 x',
  T: '1000000 2000000 -1 0 x',
  D: '4000000000000 4000000001000 1',
  B: '-inf +inf 0 1 (1 2.5 (2.5 3 x',
  E: 'left RIGHT left right up',
  G: '* a [a-c] [^b] ? x* \\a',
  L: '- + [x (x [y (z x',
}
/** A part in brackets may be missing; `|` separates alternatives. */
const forms =
  `get K; set K V; set K V [nx|xx] [get] [ex T|px T|pxat D|exat D] [keepttl]; setnx K V; setex K T V; psetex K T V; getset K V; getdel K;
  getex K [ex T|pxat D|persist]; mget K K; mset K V [K V|K]; msetnx K V K V; incr K; decr K; incrby K I; decrby K I; set K F; append K V; strlen K;
  incrbyfloat n F; getrange K I I; setrange K I V; del K [K]; unlink K; exists K K; touch K; type K; expire K T [nx|xx]; pexpire K T; expireat K D;
  pexpireat far D [nx|xx] [gt|lt]; set far V; expiretime far; pexpiretime far; ttl K; pttl K; persist K; rename K K; renamenx K K; keys G; dbsize;
  scan 0 count 99 [match G] [type list]; hset K V V [V V|V]; hmset K V V; hsetnx K V V; hget K V; hmget K V V; hgetall K; hkeys K; hvals K; hlen K;
  hexists K V; hstrlen K V; hdel K V V; hincrby K V I; hincrbyfloat K n 0.25; hscan K 0 [match G]; lpush K V [V]; rpush K V V [V]; lpushx K V; rpushx K V;
  lpop K [I]; rpop K [I]; lmpop 2 K K E [count I]; lmove K K E E; rpoplpush K K; llen K; lindex K I; lrange K I I; ltrim K I I; lset K I V;
  linsert K [before|after] V V; lrem K I V; lpos K V [rank 2|rank -1] [count I] [maxlen I]; sadd K V V [V]; srem K V; smembers K; scard K; sismember K V;
  smismember K V V; smove K K V; spop K 99; srandmember K 99; sscan K 0 count 99; sunion K K; sinter K K; sdiff K K; sunionstore K K K; sinterstore K K K;
  sdiffstore K K K; zadd K F V F V; zadd K [nx|xx] [gt|lt] [ch] [incr] F V [F V]; zincrby K F V; zrem K V V; zcard K; zscore K V; zmscore K V V; zrank K V;
  zrevrank K V; zpopmin K [I]; zpopmax K [I]; zunionstore K 2 K K [weights F F] [aggregate min]; zinterstore K 2 K K [aggregate max]; zscan K 0;
  zrange K I I [rev] [withscores]; zrange K B B byscore [rev] [limit I I] [withscores]; zrevrange K I I [withscores]; zcount K B B;
  zrangebyscore K B B [limit I I] [withscores]; zrevrangebyscore K B B [limit I I]; zremrangebyrank K I I; zremrangebyscore K B B; zadd lex 0 V 0 V;
  zrangebylex lex L L [limit I I]; zrevrangebylex lex L L; zrange lex L L bylex [rev]; zlexcount lex L L; zremrangebylex lex L L; watch K K; unwatch;
  select [0|1|99]; ping [V]; echo V; publish K V; pubsub numsub K; pubsub numpat; pubsub channels; client setname K; client getname; discard; exec`
    .split(';')
    .map((form) => form.trim())
/** Only in a transaction, where they do not wait. */
const blocking = [
  'blpop K K I',
  'brpop K 0',
  'blmove K K E E 1',
  'brpoplpush K K 1',
  'blmpop 1 1 K E',
  'bzpopmin K K 1',
  'bzpopmax K 1',
]
const unordered = /^(keys|h?(keys|vals|getall)|[hs]?scan|s(members|pop|randmember|union|inter|diff))$/

function* script(random: RandomStream, length: number): Generator<string[]> {
  const pick = (all: readonly string[]): string => all[Math.floor(random.uniform01() * all.length)]!
  const fill = (form: string): string[] =>
    form
      .replaceAll(/ \[(.*?)\]/g, (_, inside: string) => (random.uniform01() < 0.5 ? '' : ` ${pick(inside.split('|'))}`))
      .split(' ')
      .map((word) => (word in choices ? pick(choices[word]!.split(' ')) : word))
  const exact = forms.filter((form) => !unordered.test(form.split(' ')[0]!) && !/^(p?ttl|discard|exec)\b/.test(form))
  for (let i = 0; i < length; i++) {
    // Most commands of a stretch are for one type, so that values grow.
    const ofType = forms.filter((form) => form[0] === 'lrhsz'[Math.floor(i / 50) % 5])
    if (i % 50 === 0) yield [pick(['flushall', 'flushdb'])]
    yield fill(pick(random.uniform01() < 0.5 ? ofType : forms))
    if (i % 10 === 0) yield* [['multi'], fill(pick(exact)), fill(pick(blocking)), ['exec']]
  }
}

/** Cuts complete replies from a text, each as its lines. */
function repliesIn(text: string): string[][] {
  const replies: string[][] = []
  let lines: string[] = []
  for (let at = 0, missing = 1, end; (end = text.indexOf('\r\n', at)) >= 0;) {
    const [mark, count] = [text[at]!, Math.max(-1, Number(text.slice(at + 1, end)))]
    if (mark === '$' && count >= 0) end += count + 2
    if (end + 2 > text.length) break
    lines.push(text.slice(at, end))
    at = end + 2
    missing += ('*~>%'.includes(mark) ? Math.max(0, count) * (mark === '%' ? 2 : 1) : 0) - 1
    if (missing > 0) continue
    replies.push(lines)
    lines = []
    missing = 1
  }
  return replies
}

/** Without what may differ: the order of unordered collections, and the time that has passed. */
function comparable([name]: readonly string[], lines: readonly string[]): string {
  if (name === 'hello') return lines[0]!
  if (/^p?ttl$/.test(name!)) return lines[0]!.replace(/:\d+/, ':some')
  return (unordered.test(name!) ? lines.toSorted() : lines).join(' ')
}

describe.skipIf(redisProblem !== undefined)('beside redis-server', () => {
  let real: RedisServer
  beforeAll(async () => void (real = await startRedis()))
  afterAll(() => real.stop())

  async function realReplies(all: readonly string[][]): Promise<string[][]> {
    const socket = connect(Number(new URL(real.url).port), '127.0.0.1').setEncoding('latin1')
    socket.write([...all, ['quit']].map((words) => encode(words, false)).join(''), 'latin1')
    return repliesIn((await socket.toArray()).join(''))
  }

  it.each(['2', '3'])('random commands get the same replies in RESP%s', async (version) => {
    const random = new Simulation({ seed: version }).stream('script')
    const all = [['flushall'], ['hello', version], ...script(random, Number(process.env['REDIS_COMMANDS'] ?? 5000))]
    const client = new Client(new Server(Date.now, random), () => {})
    const ours = repliesIn(
      all.map((words) => encode(execute(client, callOf(words)!) as Reply, client.isResp3)).join(''),
    )
    const theirs = await realReplies(all)
    const differences = all.flatMap((words, i) => {
      const [one, other] = [comparable(words, ours[i]!), comparable(words, theirs[i]!)]
      const sent = words[0] === 'exec' ? all.slice(i - 2, i) : [words]
      return one === other ? [] : [`${i} ${JSON.stringify(sent)}: ${JSON.stringify(one)}, not ${JSON.stringify(other)}`]
    })
    expect(differences.slice(0, 40)).toEqual([])
    const tried = new Set(all.map((words) => callOf(words)!.name))
    const untried = [...commands].filter(([name, { kind }]) => kind !== 'connection' && !tried.has(name))
    expect(untried.map(([name]) => name).join(' ')).toBe('randomkey subscribe psubscribe unsubscribe punsubscribe time')
  })
})
