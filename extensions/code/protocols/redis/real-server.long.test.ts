import { connect } from 'node:net'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { redisProblem, type RedisServer, startRedis } from '../../../../cli/testing/servers.ts'
import { type RandomStream, Simulation } from '../../../../engine/index.ts'
import { Client, Server } from './server.ts'
import { callOf, commands } from './commands/index.ts'
import { execute } from './command.ts'
import { sha1 } from './lua/interpreter.ts'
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
  S: 's s s s t a',
  N: '0 1 2 3-1 4 5-5 6 7 8 9 x',
  A: '0 1-* 2-* 3-* 4-* 5-5 6-* 7-* 8 9-* x',
  R: '- + - + 2 (3-1 5 (7 x',
  C: '0 1 2 5',
  U: 'u v',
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
  xadd S A V V; xadd S A V V [V V|V]; xadd S [nomkstream] [maxlen 5|maxlen ~ I|minid = N] A V V; xlen S; xrange S R R [count I]; xrevrange S R R [count I];
  xdel S N N; xtrim S maxlen I; xtrim S minid N [limit 1]; xread [count I] streams S S N N; xread streams S $; xgroup create S U N [mkstream];
  xgroup create s u 0 mkstream; xgroup destroy S v; xgroup setid S U N; xgroup createconsumer S U w; xgroup delconsumer S U U; xgroup delconsumer S U w; xack S U N N;
  xreadgroup group U U [count I] [noack] streams S >; xreadgroup group u U streams s >; xreadgroup group U U [count I] streams S N; xpending S U;
  xpending S U [idle 1000000] R R I [U]; xclaim S U U 0 N N [force] [justid] [retrycount C]; xclaim S U U 1000000 N; xautoclaim S U U 0 R [count C] [justid];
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
  'xread block 1 streams S N',
]

/** One on each line. They get the keys `k` and `l`, and the arguments `10`, `4000000000` and some bytes. */
const luaScripts = String.raw`
return {1, 2.9, -2.9, 'a', true, false, {KEYS[2], ARGV[3]}, 2^53, nil, 3}
return {{ok = 'fine'}, {err = 'MY problem'}, {double = 1.5}, {map = {a = 1}}, {set = {a = true}}, {}, type}
return {10/2 .. '', tostring(3 * 1.0), 1e15 .. '', 100000000000000 .. '', 1/3 .. '', 2^63 .. '', -0 .. '', table.concat({1, 4/2, 0.5}, ' ')}
return {tostring(9223372036854775807 + 1), tostring(ARGV[2] * ARGV[2]), tostring(tonumber(ARGV[2]) * 0x100000000), tostring(1/0), 7 % -3, tostring(5 % 0 ~= 5 % 0)}
return {tostring(math.floor(ARGV[2]) * math.ceil(ARGV[2])), math.max(ARGV[1], 9), math.min('10', '9'), math.pow(2, 10), math.log10(1000), math.fmod(7, 3), math.abs('-2')}
return {tonumber('0x10'), tonumber('ff', 16), tonumber(11, 2), tostring(tonumber('inf')), tostring(tonumber('x')), tostring(tonumber(nil)), tonumber(' 1e2 '), .5e1, 5., 1e+2}
return {tostring(tonumber(redis.sha1hex('a'):sub(1, 16), 16)), tostring(tonumber('0xffffffffffffffff')), tonumber('0xff', 16), tostring(tonumber('-Infinity')), type(tonumber('NaN'))}
return {type(table.unpack), type(table.pack), type(math.tointeger), tostring(math.log(8, 2))}
return {string.format('%d %5.2f %s %x %% %03d %s', 1.0, 2, 4/2, 255, 7.9, 'a'), ('%d'):format('12'), ('abcdef'):sub(1, 7/2), ('ab'):rep(4/2), (('a1'):gsub('%d', 6/2))}
local a1 = '1\.\-\65\\"\'' --[[ it's 1 ]] return {a1, [==[2 ]] 3]==], "4 -- 5", #'\x41'} -- 6
local t = {} for i = 1, 3 do t[i] = 'k' .. i end table.insert(t, 1, table.remove(t)) return {table.getn(t), select('#', unpack(t)), unpack(t, 2)}
return {(pcall(unpack, {}, 1, 7000)), (pcall(unpack, {}, 1, 8000))}
local all = {} for i, n in ipairs({10/2, 0.25, 2^53, 1767225600000 * 4096, 1e22, -1/0}) do all[i] = redis.call('echo', n) end return all
return {redis.call('set', KEYS[1], ARGV[3]), redis.call('get', KEYS[1]), type(redis.call('get', 'none')), redis.call('mget', 'none', 'k'), redis.call('type', 'k').ok}
redis.call('zadd', 'z', 1.5, 'a') redis.call('hset', 'h', 'f', 1) return {redis.call('zrange', 'z', 0, -1, 'withscores'), redis.call('hgetall', 'h'), redis.call('lpop', 'none', 1)}
redis.call('select', 1) return redis.call('exists', 'k')
return redis.call('exists', 'k')
redis.call('incr', 'z')
return redis.call('incr', 'z')
return {redis.pcall('incr', 'z').err, select(2, pcall(redis.call, 'incr', 'z'))}
return {redis.pcall(), redis.pcall('get'), redis.pcall('get', {}), redis.pcall('set', 'k', nil), redis.pcall('multi'), redis.pcall('eval', '', 0)}
return {redis.error_reply('one'), redis.error_reply('TWO words'), redis.error_reply('-ERR three'), redis.status_reply('fine'), redis.sha1hex(''), redis.sha1hex(5)}
error('mine')
error({err = 'MY own'})
return missing
leak = 1
return (
return {cjson.encode({1, 'a/"\n\127\1é', {}, {a = cjson.null}, true, 0.1, 1767225600000, 2^53}), cjson.encode({[1] = 1, [3] = 3}), cjson.encode({[0.5] = 1})}
return {select(2, pcall(cjson.encode, {[20] = 1})), select(2, pcall(cjson.encode, 1/0)), (pcall(cjson.decode, '{'))}
local v = cjson.decode('{"a":[1,null,2.5,"\\u00e9\\ud83d\\ude00\\u0022\\\\u0041"],"b":false}') return {v.a[1] .. '', v.a[2] == cjson.null, #v.a, v.a[4], v.b}
return cmsgpack.pack(0, 127, 128, 256, 65536, 2^32, -1, -32, -33, -128, -129, -32769, -2^31 - 1, 0.5, 0.1, 1/0, true, nil, {}, {1, {a = 2}}, {[2] = 1})
return {cmsgpack.unpack(cmsgpack.pack(200, 70000, 2^40, -5, -200, -2^40, 'é', {1, {2}}, false, ('x'):rep(40), ('x'):rep(300), {('x'):rep(20):byte(1, 20)}))}
return {cmsgpack.pack(('x'):rep(32)), cmsgpack.unpack(cmsgpack.pack({a = 0.1})).a .. '', select(2, pcall(cmsgpack.unpack, '\146\1')), select(2, pcall(cmsgpack.unpack, '\196\0'))}
return {bit.band(255, 60, '15'), bit.bor(1, 2^31), bit.bxor(5, 3), bit.bnot(0), bit.lshift(1, 33), bit.rshift(-1, 0), bit.arshift(-8, 1), bit.tobit(2^32 + 1.5)}
return {bit.rol(0x12345678, 8), bit.ror(0x12345678, 4), bit.bswap(0x12345678), bit.tohex(-1), bit.tohex(0xabc, -2)}
math.randomseed(7) return {math.random(1000), math.random(5, 9), tostring(math.random())}
return {coroutine.wrap(function() coroutine.yield(redis.call('echo', 1)) end)(), _VERSION, redis.replicate_commands(), redis.LOG_WARNING}`
const scriptCommands = [
  ...luaScripts
    .trim()
    .split('\n')
    .map((source) => ['eval', source, '2', 'k', 'l', '10', '4000000000', 'ÿ\0\r\n']),
  ...`script,flush; evalsha,SHA,0; script,load,return 1; script,exists,SHA,x; evalsha,SHA,0; evalsha_ro,SHA,0; evalsha,SHA,1; evalsha,SHA,-1;
  eval_ro,return redis.call('dbsize'),0; eval_ro,return redis.call('flushall'),0; eval,#!lua flags=no-writes\nreturn redis.pcall('flushall'),0;
  multi; eval,return redis.call('dbsize'),0; exec; flushall; evalsha,SHA,0; script,kill; script,flush,sync; script,exists,SHA`
    .split(/;\s+/)
    .map((line) => line.replace('SHA', sha1('return 1')).split(',')),
]
const unordered = /^(keys|h?(keys|vals|getall)|[hs]?scan|s(members|pop|randmember|union|inter|diff))$/

function* script(random: RandomStream, length: number): Generator<string[]> {
  const pick = (all: readonly string[]): string => all[Math.floor(random.uniform01() * all.length)]!
  const fill = (form: string): string[] =>
    form
      .replaceAll(/ \[(.*?)\]/g, (_, inside: string) => (random.uniform01() < 0.5 ? '' : ` ${pick(inside.split('|'))}`))
      .split(' ')
      .map((word) => (word in choices ? pick(choices[word]!.split(' ')) : word))
  const exact = forms.filter(
    (form) => !unordered.test(form.split(' ')[0]!) && !/^(p?ttl|xpending|discard|exec)\b/.test(form),
  )
  for (let i = 0; i < length; i++) {
    // Most commands of a stretch are for one type, so that values grow.
    const ofType = forms.filter((form) => form[0] === 'lrhszxx'[Math.floor(i / 50) % 7])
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
    const mark = text[at]!
    const count = Math.max(-1, Number(text.slice(at + 1, end)))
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
  if (name === 'xpending') return lines.join(' ').replaceAll(/ :\d+ :/g, ' :idle :')
  // Lua 5.4 has other words for a syntax error.
  if (lines[0]!.includes('Error compiling')) return lines[0]!.replace(/(user_script:\d+).*/, '$1')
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

  async function differences(version: string, sent: Iterable<string[]>): Promise<string[]> {
    const all = [['flushall'], ['hello', version], ...sent]
    const client = new Client(new Server(Date.now, new Simulation({ seed: version }).stream('redis')), () => {})
    const ours = repliesIn(
      all.map((words) => encode(execute(client, callOf(words)!) as Reply, client.isResp3)).join(''),
    )
    const theirs = await realReplies(all)
    return all.flatMap((words, i) => {
      const one = comparable(words, ours[i]!)
      const other = comparable(words, theirs[i]!)
      const shown = words[0] === 'exec' ? all.slice(i - 2, i) : [words]
      return one === other
        ? []
        : [`${i} ${JSON.stringify(shown)}: ${JSON.stringify(one)}, not ${JSON.stringify(other)}`]
    })
  }

  it.each(['2', '3'])('random commands get the same replies in RESP%s', async (version) => {
    const random = new Simulation({ seed: version }).stream('script')
    const all = [...script(random, Number(process.env['REDIS_COMMANDS'] ?? 7000))]
    expect((await differences(version, all)).slice(0, 40)).toEqual([])
    const tried = new Set([...all, ...scriptCommands].map((words) => callOf(words)!.name))
    const untried = [...commands].filter(([name, { kind }]) => kind !== 'connection' && !tried.has(name))
    expect(untried.map(([name]) => name).join(' ')).toBe('randomkey subscribe psubscribe unsubscribe punsubscribe time')
  })

  it.each(['2', '3'])('scripts get the same replies in RESP%s', async (version) => {
    expect(await differences(version, scriptCommands)).toEqual([])
  })

  it('trimming with ~ leaves as many entries', async () => {
    const adds = Array.from({ length: 700 }, (_, i) => [`xadd s maxlen ~ 350 ${i + 1} f v`, 'xlen s']).flat()
    const trims = ['maxlen ~ 10 limit 150', 'minid ~ 560', 'maxlen 130', 'maxlen ~ 101', 'maxlen ~ 0'].map(
      (by) => `xtrim s ${by}`,
    )
    expect(
      await differences(
        '2',
        [...adds, ...trims].map((line) => line.split(' ')),
      ),
    ).toEqual([])
  })
})
