import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { importProgram } from '../../../models/catalogue/import-program.ts'
import { onlyRead } from '../../../models/contract/policy/start.ts'
import { sweep } from '../../api/index.ts'
import { compileModule } from './compile.ts'

/** The default export of a program as it is run, and as it was compiled. */
async function both(source: string): Promise<[any, any]> {
  using folder = scratchFolder('faster')
  const file = join(folder.path, 'program.ts')
  writeFileSync(file, source)
  const text = await compileModule(file)
  return [(await importProgram(text))['default'], (await importProgram(text, 'none'))['default']]
}

describe('using', () => {
  it.each([
    ['one resource', `using a = open('a')`, ['a']],
    ['several, last first', `using a = open('a'), none = null, b = open('b')`, ['b', 'a']],
    ['null first', `using none = null, a = open('a')`, ['a']],
    ['nothing', `using a = null; log.push(1)`, [1]],
    [
      'an error before it',
      `log.push(1); JSON.parse('1').a.b; using a = open('a')`,
      [1, expect.stringMatching(/^TypeError/)],
    ],
    ['a pass that ends before it', `for (const i of [1, 2]) { if (i > 1) continue; using a = open(i) }`, [1]],
    ['nested blocks', `using a = open('a'); { using b = open('b') } log.push(0)`, ['b', 0, 'a']],
    ['a loop over resources', `for (using a of [open(1), open(2)]) log.push(0)`, [0, 1, 0, 2]],
    ['a single one that cannot be disposed', `using a = {} as any`, ['TypeError: Object not disposable']],
    ['a method that is replaced', `using a = open('a'); a[Symbol.dispose] = () => {}`, ['a']],
    ['the last of a sequence', `using a = (open('b'), open('a'))`, ['a']],
    ['an error in the block', `using a = open('a'); throw 'block'`, ['a', 'block']],
    ['an error in a disposal', `using a = open('a', true)`, ['a', 'a fails']],
    ['both errors', `using a = open('a', true); throw 'block'`, ['a', 'a fails after block']],
    [
      'a loop',
      `for (const i of [1, 2]) try { using a = open(i); if (i < 2) throw 0 } catch { log.push(0) }`,
      [1, 0, 2],
    ],
    ['await using beside it', `using a = open('a'); await using b = open('b')`, ['b', 'a']],
    ['what cannot be disposed', `using a = open('a'), b = {} as any`, ['a', 'TypeError: Object not disposable']],
  ])('disposes as the language says: %s', async (_, block, expected) => {
    const programs = await both(`export default async () => {
      const log: unknown[] = []
      const open = (name: unknown, fails = false) => ({ name, [Symbol.dispose]() { log.push(this.name); if (fails) throw name + ' fails' } })
      try { ${block} } catch (e: any) { log.push(e.name === 'SuppressedError' ? e.error + ' after ' + e.suppressed : String(e)) }
      return log
    }`)
    for (const program of programs) expect(await program()).toEqual(expected)
  })

  it('keeps a single resource out of the list of the compiler', async () => {
    const [fast, usual] = await both(`export default () => { using a = { [Symbol.dispose]() { throw new Error() } } }`)
    expect(fast).not.toThrow(expect.objectContaining({ stack: expect.stringMatching(/at next /) }))
    expect(usual).toThrow(expect.objectContaining({ stack: expect.stringMatching(/at next /) }))
  })
})

it('spreads the same keys in the same order', async () => {
  const programs = await both(
    `export default (a: any) => [{ ...a, c: 3, a: 4 }, { ...a, b: a.b + 1 }, { ...a.no, ...a }]`,
  )
  if (process.versions.node.startsWith('20.')) expect(String(programs[0])).not.toContain('{ ...a, c')
  for (const program of programs)
    expect(JSON.stringify(program({ b: 1, a: 2 }))).toBe('[{"b":1,"a":4,"c":3},{"b":2,"a":2},{"b":1,"a":2}]')
})

it.each([
  ['{ ...a, c: a.b++ }', { b: 1, c: 1 }],
  ['{ ...(a.b ? a : {}), ...{ ...a, d: 2 }, e: { ...a, f: 3 } }', { b: 1, d: 2, e: { b: 1, f: 3 } }],
  ['new ({ ...a, K: Array }).K(2).length', 2],
  ['Object.keys({ ...JSON.parse(`{"__proto__": {}}`), [`__pro` + `to__`]: {}, a })', ['__proto__', 'a']],
  ['await { ...a, a }', { b: 1, a: { b: 1 } }],
  ['Object.assign({ ...a, get c() { return this.b } }, { b: 5 })', { b: 5, c: 5 }],
])('gives the value of %s', async (expression, expected) => {
  for (const program of await both(`export default async (a: any) => (${expression})`))
    expect(await program({ b: 1 })).toEqual(expected)
})

describe('the list of a policy', () => {
  const isOnlyRead = async (choose: string) => String((await both(`export default ${choose}`))[0]).includes(onlyRead)

  it.each([
    '(s) => s[Math.floor(Math.random() * s.length)]',
    '(s, { key }) => { const a = s[key % s.length], b = s.at(-1); return a.inside < b.inside ? a : b }',
    '(s) => s.find((one) => one.inside === 0) ?? globalThis.random.pick(s)',
    'function (s) { for (const one of s) if (s.includes(one)) return one }',
  ])('is only read by %s', async (choose) => expect(await isOnlyRead(choose)).toBe(true))

  it.each([
    '(s) => s.sort()[0]',
    '(s) => { const random = { pick: (list) => list.pop() }; return random.pick(s) }',
    '(s) => { globalThis.own.pick ??= (list) => list.pop(); return globalThis.own.pick(s) }',
    '(s) => s["pop"]()',
    '(s) => globalThis.random.shuffle(s)[0]',
    '(s) => { s[0] = s[1]; return s[0] }',
    '(s) => { [s[0], s[1]] = [s[1], s[0]]; return s[0] }',
    '(s) => { ({ a: s[0] } = globalThis); return s[0] }',
    '(s) => { for (s[0] of [1]); return s[0] }',
    '(s) => { s.length--; delete s[1]; return s[0] }',
    '(s) => { const alias = s; return alias.pop() ?? s[0] }',
    '(s, job, last = s.pop()) => s[0]',
    '(s) => s.find((one, i, all) => all.pop())',
    'function (s) { return arguments[0].pop() ?? s[0] }',
  ])('may be changed by %s', async (choose) => expect(await isOnlyRead(choose)).toBe(false))

  it('is whole in each call, even if the policy has emptied it before', async () => {
    using folder = scratchFolder('faster')
    const policy = join(folder.path, 'greedy.ts')
    writeFileSync(
      policy,
      `export default (s) => { if (s.length !== 3) throw new Error('short'); return s.splice(0)[2] }`,
    )
    const system = {
      clients: { part: 'open-clients', rate: 10, calls: 'front' },
      front: { part: 'balancer', policy, calls: 'web' },
      web: { part: 'station', copies: 3, work: '1ns' },
    }
    const results = await sweep({ title: 'Greedy', system, run: { warmUp: 0, horizon: 5, replications: 2 } })
    expect(results.estimate('clients.success').estimate).toBe(1)
  })
})

describe('what a balancing policy is shown', () => {
  async function errorsOf(hooks: string): Promise<(string | undefined)[]> {
    using folder = scratchFolder('faster')
    const policy = join(folder.path, 'own.ts')
    writeFileSync(policy, `export default { start: () => ({ choose: (s) => s[0], ${hooks} }) }`)
    const system = {
      clients: { part: 'open-clients', rate: 10, calls: 'front' },
      front: { part: 'balancer', policy, calls: 'web' },
      web: { part: 'station', copies: 2, work: '1ms' },
    }
    const errors: (string | undefined)[] = []
    const run = { warmUp: 0, horizon: 5, replications: 2 }
    await sweep({ title: 'Own', system, run }, { onRun: ({ error }) => void errors.push(error) })
    return errors
  }

  it.each([
    'ended(server, latency, failure, reply) { reply.inside.toFixed() }',
    'ended(...all) { all[3].inside.toFixed() }',
    'ended() { arguments[3].inside.toFixed() }',
    'ended(server, latency = 0, failure, reply) { reply.inside.toFixed() }',
    'ended({ work }) { work.toFixed() }',
    'ended(server) { JSON.parse(JSON.stringify(server)).inside.toFixed() }',
    'ended(server) { new Map(Object.entries(server)).get("inside").toFixed() }',
    'ended(server) { structuredClone(server).inside.toFixed() }',
    'ended(server) { const copy = { ...server, more: 1 }; copy.inside.toFixed(); copy.work.toFixed() }',
  ])('has what %s reads', async (hooks) => expect(await errorsOf(hooks)).toEqual([undefined, undefined]))

  it('says why it lacks work that is read under a computed name', async () => {
    expect((await errorsOf('ended: (server) => server["WORK".toLowerCase()]'))[0]).toContain('write server.work')
  })
})
