import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { makeWaits } from '../../../models/framework/user-code/names-in-program.ts'
import { buildRoot, packageRoot } from '../../../models/framework/package-root.ts'

// A program imports the compiled engine, so the same copy must run it.
const { loadModel, simulate, sweep } = (await import(
  /* @vite-ignore */ pathToFileURL(join(buildRoot, 'experiments/api/index.js')).href
)) as typeof import('../../api/index.ts')

const folder = scratchFolder('mistakes')
afterAll(() => folder[Symbol.dispose]())

/** Runs a model whose process has `body` in line 12, and is started by `start` in line 15. */
async function run(
  body: string,
  start = 'arrivals(sim, { times: [1, 2] }, () => sim.spawn(job()))',
  { unit = 's', wanted = 'mistake', replication = 0 } = {},
) {
  writeFileSync(
    join(folder.path, 'model.ts'),
    `import { arrivals, Container, ProcessorSharing, Resource, Store } from 'meanwhile'
import { choice, defineModel, duration, times } from 'meanwhile/models'
class Own { run() { return this.hook ? 1 : 0 } }
export default defineModel({
  name: 'my/model', title: 'A model', source: 'This test', run: { horizon: 10, replications: 3 },
  parameters: { work: duration('1s', 'Work.'), think: times('1s', 'Think.'), mode: choice(['fast', 'slow'], 'Mode.') }, metrics: { time: { unit: '${unit}', doc: 'Time.' } },
  build(sim, p) {
    const [server, store, time] = [new Resource(sim, { name: 'server', capacity: 1 }), new Store(sim, { name: 'store' }), sim.tally('time')]
    function* step() { yield* sim.delay(1) }
    function* job() {
      const start = sim.now
      ${body}
      yield* sim.delay(0); time.record(sim.now - start)
    }
    ${start}
    sim.schedule(10, () => [p.work, p.think, p.mode])
    return () => ({ time })
  },
})
`,
  )
  const { remarks = [] } = simulate(await loadModel(join(folder.path, 'model.ts')), { replication, horizon: 10 })
  return remarks.flatMap(({ kind, text }) => (wanted.includes(kind) ? text : []))
}

it.each([
  ['sim.delay(1)', 'this wait is made and never run. Write yield*'],
  ['server.serve(1)', 'this wait is made and never run'],
  ['server.acquire()', 'this wait is made and never run'],
  ['store.put(1)', 'this wait is made and never run'],
  ['sim.within(1, store.get())', 'this wait is made and never run'],
  ['sim.anyOf(sim.delay(1), store.get())', 'this wait is made and never run'],
  ['using lease = server.acquire()', 'this wait is made and never run'],
  ['const item = store.get(); if (item > 1) return', 'this wait is made and never run'],
  ['start > 0 && server?.serve(1)', 'this wait is made and never run'],
  ['if (start > 0) return step()', 'this generator is made and never run'],
  ['if (p.wrok * 2 > 1) return', 'the model has no parameter "wrok", so its value is undefined. Did you mean "work"?'],
  ['if (server["queue".concat("Lenght")] + 1 > 1) return', 'this Resource has no field "queueLenght"'],
  ['const again = () => step(); again()', 'this generator is made and never run'],
  ['step()', 'this generator is made and never run'],
  ['for (const _ of [1]) [1, 2].forEach(() => step())', 'this generator is made and never run'],
  [
    'if (server.queued > 1) return',
    'this Resource has no field "queued", so its value is undefined. Did you mean "queueLength"',
  ],
  ['if (server.inUse + server.queue > 1) return', '"queue" is a statistic of the whole run'],
  ['const seen = new Map(); if (seen.length > 1) return', 'this Map has no field "length"'],
  ['if (server > 1) return', '"server" is an object, and no number. Use one of its fields'],
  ['if (p.think > 1) return', '"think" is a distribution, and no number. Write think.sample(stream)'],
  ['const own = new Own(); if (own.run > 1) return', '"run" is a function, and no number. Call it: run()'],
  [
    'const one = { jobs: [] }; if (one.jobs > 1) return',
    '"jobs" is an object, and no number. Use one of its fields: length',
  ],
  ...[
    'if (start < 2) yield* store.put(1); const late = yield* sim.within(1, store.get()); if (!late) return',
    'if (start > 1) yield* store.put(1); const item = yield* sim.within(0.9, store.get()); if (!item) return',
  ].map((body) => [body, 'after a time-out, sim.within gives timedOut']),
  ['clearTimeout(setTimeout(() => {}, 1))', 'setTimeout waits in real time'],
  ['const counts = {}, key = "a"; counts[key]++', '"a" has no value yet, so this gives NaN'],
  ['const one = { a: 1 }; one.total += one.a', '"total" has no value yet'],
])('names the line of %s', async (body, text) => {
  expect(await run(body)).toEqual([expect.stringContaining(`model.ts:12: ${text}`)])
})

it.each([
  ['arrivals(sim, { times: [1] }, () => job())', 'this generator is made and never run. Start it with sim.spawn'],
  ['sim.alarm(job).after(1)', 'this callback is a generator function'],
  ['arrivals(sim, { times: [1] }, job)', 'this callback is a generator function'],
  ['sim.schedule(1, () => server.serve(1))', 'this wait is made and never run'],
  ['sim.schedule(1, async () => { await sim.delay(1) })', 'await does not wait in simulated time'],
])('names the line of %s', async (start, text) => {
  expect(await run('', start)).toEqual([expect.stringContaining(`model.ts:15: ${text}`)])
})

it('fails a run with an asynchronous process, and names its line', async () => {
  await expect(run('', 'sim.spawn((async () => {})())')).rejects.toThrow('model.ts:15: a process cannot be async')
})

it('adds a mistake to the error that it causes', async () => {
  await expect(run('yield* sim.delay(p.wrok)')).rejects.toThrow(/A likely cause: model\.ts:12: .*"wrok"/)
})

it.each([
  'yield* server.serve(p.work)',
  'sim.spawn(step())',
  'yield* sim.allOf(...[1, 2].map(() => sim.delay(1)))',
  'const every = (_, make) => sim.spawn(make()); every(1, step)',
  'const options = {}; const a = options.size, b = p.other ?? 1; if (options.verbose || p.more === undefined) void [a, b]',
  'const one = {}; if (one.last < 1) return; one.last = 2',
  'new Own().run()',
  'const isLate = yield* sim.within(0.5, step()); if (isLate) return',
  'class Filter { seen = new Set(); call() { return true } }; new Filter().call()',
  'const counts = {}; counts.a = ++counts.a || 1; const bins = new Uint32Array(2); bins[5]++',
  'const one = { path: [1] }; let key = "a"; key += one.path',
  'const { setTimeout } = Object.fromEntries([["setTimeout", () => {}]]); setTimeout()',
  'function* all() { yield step() }; for (const one of all()) yield* one',
  'const one = { at: new Date(0), name: "a", law: p.think }; if (one.at > 1 || one.name < "" || "x" + one.law === "") return',
  'if (p.mode === "slow") return',
  'const got = yield* sim.within(1, store.get()); if (typeof got === "symbol") return; if (!got) return',
  'const seen = { lost: sim.counter("a") }, late = sim.counter("b"), all = { late }; all.late.increment(); if (late.count > seen.lost.count) return',
  'const one = { a: 1, b: 2 }; if ((one.a += one.b) !== 3 || one.b++ !== 2) throw new Error("changed")',
  'server.request((lease) => lease.release())',
  'const begun = sim.begin(server.serve(1), undefined); if (begun.done) return',
  'new ProcessorSharing(sim, { name: `cpu ${start}`, cores: 1 }).start(1, () => {})',
  'using lease = yield* server.acquire(); const same = (() => lease)(); if (same.units > 1) return',
  'const wait = server.serve(1); yield* wait',
  'const Packet = { from: (one) => one }; Packet.from({ size: 1 })',
  'void [{ stream: "video", rate: 20 }, { make(name, sim) {} }.make(), { start(now, after) {} }.start()]',
  'function* last() {}; function* first() { return last() }; for (let state = first(); state; ) state = yield* state',
  'let reads = 0; const one = { get drawn() { reads++; return { size: 1 } } }, key = "drawn"; if (one[key].size * 2 > 0 && reads > 1) throw new Error("read twice")',
  'using lease = yield* server.acquire()',
  'function Job() {}; const one = new Job(); if (one.urgent || one.deadline < 1) return',
  'const left = [undefined, 1], one = { get next() { return left.shift() } }; if (one.next) throw new Error("read twice")',
  'try { throw new RangeError("x") } catch (error) { if (error.code) return }',
  'const timeOf = (options) => (options.doubled ? 2 : 1) * (options.extra * 2 || 1); timeOf(p)',
  'if (p.mode === "off" || server.isSlow) return',
  'const limits = { shortest: 2 }; if (sim.now > limits.longest) return',
  'const kept = {}, open = () => (kept.a ??= step()); open(); yield* open()',
  'function* sizes() { yield 1 }; sizes()',
  'function* write() { return step() }; const rest = yield* write(); yield* rest',
  'const begun = () => { const one = step(); sim.spawn(one); return one }; begun()',
  'const lookup = new Proxy({}, { get: () => 1 }); if (lookup.any + 1 !== 2) throw new Error("changed")',
  'const lost = sim.counter(`lost ${start}`); if (lost.count > 1) return',
])('finds nothing in %s', async (body) => {
  expect(await run(body, undefined, { wanted: 'mistake suspect' })).toEqual([])
})

it.each([
  ['server.inUse()', '"inUse" is a field, and no method'],
  [
    'const done = sim.counter("done"); done.record(1)',
    'this Counter has no method "record". Its methods are increment, reset',
  ],
])('names the cause of the error of %s', async (body, text) => {
  await expect(run(body)).rejects.toThrow(`A likely cause: model.ts:12: ${text}`)
})

it('names the line of a yield without its star', async () => {
  await expect(run('yield sim.delay(1)')).rejects.toThrow('A likely cause: model.ts:12: yield needs its star')
})

it('names sim.allOf where a list is awaited', async () => {
  await expect(run('yield* [step(), step()]')).rejects.toThrow(/model.ts:12: .* sim.allOf/)
})

it('names a drawn index beyond its list, and a missing field, if the run fails', async () => {
  await expect(run('void [{}][sim.stream("a").integer(1, 1)].size')).rejects.toThrow('write integer(0, 0)')
  await expect(run('const one = { work: 1 }; yield* sim.delay(one.size - 1)')).rejects.toThrow(
    'no field "size", so its value is undefined. It has: work.',
  )
})

const busy = 'sim.spawn((function* () { for (;;) { sim.schedule(0, () => {}); yield* sim.delay(2e-5) } })())'

it.each([
  ['step()', 0],
  ['step()', 3],
  ['const pause = () => sim.delay(1); pause()', 3],
])('finds the forgotten yield* of %s at the end of a long run, in replication %d', async (body, replication) => {
  const start = `${busy}; arrivals(sim, { times: [9.9] }, () => sim.spawn(job()))`
  expect(await run(body, start, { replication })).toEqual([expect.stringMatching(/^model.ts:12: .* never run/)])
})

it('gives a wait the whole run to begin in', async () => {
  const body = 'const kept = {}, open = () => (kept.a ??= step()); open(); yield* sim.delay(7); yield* open()'
  const start = `${busy}; arrivals(sim, { times: [0] }, () => sim.spawn(job()))`
  expect(await run(body, start, { wanted: 'mistake suspect' })).toEqual([])
})

const often = 'arrivals(sim, { rate: 10, stream: sim.stream("a") }, () => sim.spawn(job()))'

it.each([
  ['Array(2).fill([])', 'model.ts:12: fill puts one and the same object into every place'],
  ['yield* sim.delay(1 / p.work)', 'model.ts:12: work is a time, and is used here as a rate'],
  ['void { rate: p.work }.rate', 'model.ts:12: work is a time, and is used here as a rate'],
  ['let a = start; a == 1', 'model.ts:12: this value is computed and dropped'],
  ['if (p.wrok) return', 'model.ts:12: the model has no parameter "wrok"'],
  ['const one = { size: 1 }; if (one.sise > 1) return', 'model.ts:12: this object has no field "sise"'],
  ['if (p.mode === "fsat") return', 'model.ts:12: mode is never "fsat". Did you mean "fast"?'],
  ['switch (p.mode) { case "slwo": return }', 'model.ts:12: mode is never "slwo"'],
  ['void [10, 9].sort()', 'model.ts:12: without a comparison, sort orders by text'],
  ['const waiting = [step()]; waiting.shift()', 'model.ts:12: no generator that is made here ever begins'],
  ['try { start.a.b } catch {}', 'model.ts:12: this catch swallows an error of the program'],
  ['yield* sim.within(50, step())', 'model.ts:12: within is given 50 s, which is longer than the run'],
  ...['got', 'inTime', 'admission'].map((name) => [
    `const ${name} = yield* sim.within(5, step()); if (!${name}) return`,
    'model.ts:12: after a time-out, sim.within gives',
  ]),
])('warns of %s without a flag, unless its line says not to', async (body, text) => {
  expect(await run(body, often)).toEqual([])
  expect(await run(body, often, { wanted: 'suspect' })).toEqual([expect.stringContaining(text)])
  expect(await run(`${body} // meanwhile-ignore`, often, { wanted: 'suspect' })).toEqual([])
  expect(await run(`// meanwhile-ignore: it is meant\n${body}`, often, { wanted: 'suspect' })).toEqual([])
})

it('lets no comment silence a mistake', async () => {
  expect(await run('step() // meanwhile-ignore')).toHaveLength(1)
})

it('warns of a resource that is only ever held for no time', async () => {
  const body = 'function* enter() { using lease = yield* server.acquire(); return lease }; yield* enter()'
  expect(await run(body, often, { wanted: 'suspect' })).toEqual([
    expect.stringContaining('model.ts:8: "server" was only ever held for no time'),
  ])
})

it('warns of seconds under another unit, and not of converted times', async () => {
  const options = { unit: 'ms', wanted: 'suspect' }
  expect(await run('yield* sim.delay(0.005)', often, options)).toEqual([
    expect.stringContaining('model.ts:6: time has the unit "ms", but its values are in seconds'),
  ])
  expect(await run('yield* sim.delay(0.005); return time.record((sim.now - start) * 1000)', often, options)).toEqual([])
})

it.each([
  ['++state.calls', 1],
  ['state.calls', 0],
])('warns where two policies import a variable that one changes: %s', async (use, warnings) => {
  const write = (name: string, text: string) => (writeFileSync(join(folder.path, name), text), join(folder.path, name))
  write('state.ts', 'export const state = { calls: 0 }')
  const policy = write('pick.ts', `import { state } from './state.ts'\nexport default (all) => all[${use} % 2]`)
  const discipline = write('order.ts', `import { state } from './state.ts'\nexport default () => state.calls`)
  const system = {
    clients: { part: 'open-clients', rate: 10, calls: 'front' },
    front: { part: 'balancer', policy, calls: 'web' },
    web: { part: 'station', copies: 2, work: '1ms', discipline },
  }
  const { runs } = await sweep({ title: 'Own', system, run: { warmUp: 0, horizon: 5, replications: 2 } })
  const texts = runs.flatMap(({ remarks = [] }) =>
    remarks.flatMap(({ kind, text }) => (kind === 'suspect' ? text : [])),
  )
  expect(texts).toEqual(
    Array(warnings).fill(expect.stringContaining('state.ts:1: a model and each policy get their own')),
  )
})

it.each([
  'if (start > 9) new Container(sim, { name: "tank", capacity: 9 }).reaches(5)',
  'yield* (function* (pause) { if (start > 9) pause() })(step)',
  'if (start > 9) ({ a: step })["a".trim()]()',
  'const steps = { slow: step }; if (start > 9) steps.slow()',
  'const retry = (action) => { if (start > 9) action() }; retry(step)',
  'class Log { *#flush() {} add() { if (start > 9) this.#flush() } }; new Log().add()',
  'if (start > 9) sim.schedule(0, step)',
  'const steps = { slow: step, fast() {} }; steps[start > 9 ? "slow" : "fast"]()',
  'if (start > 9) [1].map(() => step())',
  'if (start > 9) if (!step()) return',
])('finds a late forgotten yield* in a later replication: %s', async (body) => {
  const start = `${busy}; arrivals(sim, { times: [0, 9.9] }, () => sim.spawn(job()))`
  expect(await run(body, start, { replication: 2 })).toEqual([
    expect.stringMatching(/^model.ts:12: .* (never run|runs nothing)/),
  ])
})

it.each([
  'const kinds = [Own]; new kinds[sim.stream("a").integer(0, 0)]()',
  'class Sub extends Own { unnamed() { var f; function f() {} } }; void Sub',
  'const list = { begun: false, *[Symbol.iterator]() {} }; (() => list)()',
])('finds the same mistake after %s', async (body) => {
  expect(await run(`${body}; step()`, undefined, { wanted: 'mistake suspect' })).toEqual([
    expect.stringContaining('this generator is made and never run'),
  ])
})

it('says so if a program runs, but not with its checks', async () => {
  const body = 'new Function("return " + ((x) => { Math.abs(x.a) }))()({})'
  expect(await run(body, undefined, { wanted: 'mistake suspect' })).toEqual([
    expect.stringContaining('could not be checked'),
  ])
})

it('warns of state on globalThis', async () => {
  const body = 'globalThis.testCount ??= 0; globalThis.testCount++'
  expect(await run(body, undefined, { wanted: 'suspect' })).toEqual([expect.stringContaining('outlasts its run')])
  Reflect.deleteProperty(globalThis, 'testCount')
})

it('knows the public methods that make a wait', () => {
  const declarations = readFileSync(join(packageRoot, '.ci/public-api.txt'), 'utf8')
  const names = declarations.matchAll(
    /^(?:function | +)(\w+)(?:<.*>)?\(.*\): (?:Waitable|ProcessBody|Call|QuorumCall)\b/gm,
  )
  // These are dropped on purpose, or are not for users' files.
  const others = ['end', 'enter', 'measure', 'orElse', 'request', 'send', 'timeout']
  expect(new Set([...makeWaits, ...others])).toEqual(new Set(Array.from(names, ([, name]) => name)))
})
