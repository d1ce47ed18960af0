import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { importProgram } from '../../../models/framework/user-code/import-program.ts'
import { simulate } from '../../../models/framework/index.ts'
import { loadModel, sweep } from '../../api/index.ts'
import { executeRun } from '../../run/executor/execute-run.ts'
import { planOf } from '../../study/design/plan.ts'
import { loadStudy } from '../../study/files/load-study.ts'
import { compileModule } from './compile.ts'

/** The default export of a program as it is run, and as it was compiled. */
async function both(source: string): Promise<[any, any]> {
  using folder = scratchFolder('faster')
  const file = join(folder.path, 'program.ts')
  writeFileSync(file, source)
  const text = await compileModule(file)
  return [
    (await importProgram(text))['default'],
    (await import(/* @vite-ignore */ `data:text/javascript;base64,${btoa(text)}`)).default,
  ]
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

describe('the list of a policy', () => {
  it.each([
    [3, 'true'],
    [200, 'true'],
    [200, '++calls === 100'],
    [200, '++calls % 300 === 0'],
  ])('of %d servers is whole in each call, even if the policy empties it when %s', async (copies, when) => {
    using folder = scratchFolder('lists')
    const policy = join(folder.path, 'greedy.ts')
    writeFileSync(
      policy,
      `let calls = 0
      export default (s) => { if (s.length !== ${copies}) throw new Error('short'); return (${when} ? s.splice(0) : s)[2] }`,
    )
    const system = {
      clients: { part: 'open-clients', rate: 100, calls: 'front' },
      front: { part: 'balancer', policy, calls: 'web' },
      web: { part: 'station', copies, work: '1ns' },
    }
    const results = await sweep({ title: 'Greedy', system, run: { warmUp: 0, horizon: 5, replications: 2 } })
    expect(results.estimate('clients.success').estimate).toBe(1)
  })

  it('is not copied for each call of a run that reports its progress', async () => {
    using folder = scratchFolder('lists')
    writeFileSync(
      join(folder.path, 'reading.ts'),
      `const lists = new Set()
      export default (s) => { if (lists.add(s).size > 50) throw new Error('copied'); return s[0] }`,
    )
    const system = {
      clients: { part: 'open-clients', rate: 100, calls: 'front' },
      front: { part: 'balancer', policy: './reading.ts', calls: 'web' },
      web: { part: 'station', copies: 200, work: '1ms' },
    }
    const file = join(folder.path, 'study.yaml')
    writeFileSync(file, JSON.stringify({ system, run: { warmUp: 0, horizon: 5, replications: 2 } }))
    const [, spec] = planOf(await loadStudy(file)).specs
    const { error, responses } = await executeRun(spec!, undefined, { share: 0, notice: '', isStopped: false })
    expect([error, responses['clients.success']]).toEqual([undefined, 1])
  })
})

it.each([
  ['changes it late', 'return (++calls === 101 || calls === 105 ? s.reverse() : s)[calls % 3]'],
  [
    'swaps two items and soon swaps them back',
    'if (++calls === 100 || calls === 104) [s[0], s[9]] = [s[9], s[0]]; return s[0]',
  ],
  ['remembers it', 'if (s !== known) [known, calls] = [s, 0]; return s[calls++ % 200]'],
  ['keeps a field in it', 's.next = (s.next ?? 0) + 1; return s[s.next % 200]'],
  ['changes it after its call', 'if (++calls === 101) known.reverse(); known = s; return s[calls % 3]'],
])('gives the same run with a long list and with a copy of it, if a policy %s', async (_, body) => {
  using folder = scratchFolder('lists')
  const fingerprintsWith = async (list: string) => {
    const policy = join(folder.path, `${list.length}.ts`)
    writeFileSync(policy, `let calls = 0, known\nexport default (all) => { const s = ${list}; ${body} }`)
    const system = {
      clients: { part: 'open-clients', rate: 100, calls: 'front' },
      front: { part: 'balancer', policy, calls: 'web' },
      web: { part: 'station', copies: 200, work: 'exponential(20ms)' },
    }
    const { runs } = await sweep({ title: 'Late', system, run: { warmUp: 0, horizon: 2, replications: 2 } })
    return runs.map(({ fingerprint, responses }) => [fingerprint, responses['clients.meanLatency']])
  }
  expect(await fingerprintsWith('all')).toEqual(await fingerprintsWith('[...all]'))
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
    'ended(server) { const copy = {}; for (const key in server) copy[key] = server[key]; copy.inside.toFixed() }',
    'ended(server) { Object.assign(Object.create(Object.getPrototypeOf(server)), server).inside.toFixed() }',
    'ended(server) { server["WORK".toLowerCase()].toFixed() }',
  ])('has what %s reads', async (hooks) => expect(await errorsOf(hooks)).toEqual([undefined, undefined]))
})

describe('a variable at the top of a file', () => {
  const run = { warmUp: 0, horizon: 10, replications: 3 }
  const model = (top: string, parameters = '', count = 'state.count++') => `
    import { choice, defineModel } from 'meanwhile/models'
    import { state } from './state.ts'
    ${top}
    export default defineModel({
      name: 'my/counts', title: 'Counts of "meanwhile:x"', source: 'This test', run: ${JSON.stringify(run)},
      parameters: { ${parameters} }, metrics: { count: { unit: '1', doc: 'Events.' } },
      build(sim, p) {
        for (const time of [1, 2]) sim.schedule(time, () => ${count})
        return () => ({ count: state.count })
      },
    })`

  function folderWith(text: string) {
    const folder = scratchFolder('fresh')
    writeFileSync(join(folder.path, 'state.ts'), 'export const state = { count: 0 }')
    writeFileSync(join(folder.path, 'own.ts'), text)
    return Object.assign(folder, { file: join(folder.path, 'own.ts') })
  }

  it.each([
    ['a model', model('')],
    ['a model that awaits', model('await Promise.resolve()')],
    [
      'a model that imports on demand',
      model("const { count } = await import('meanwhile/models'); count(1, 'a', 'A.')"),
    ],
    [
      'a function that a parameter gives',
      model('', "add: { ...choice(['a'], 'Adds.'), resolve: () => () => state.count++ }", 'p.add()'),
    ],
  ])('is fresh in each run of %s', async (_, text) => {
    using folder = folderWith(text)
    const { runs } = await sweep({ model: folder.file })
    expect(runs.map(({ responses, error }) => error ?? responses['count'])).toEqual([2, 2, 2])
  })

  it('stays, with a warning, in a program that can be evaluated only once', async () => {
    using folder = folderWith(model("Object.defineProperty(Map, 'definedOnce', { value: {} })"))
    const { runs } = await sweep({ model: folder.file })
    expect(runs.map(({ error }) => error)).toEqual([undefined, undefined, undefined])
    expect(runs[0]!.remarks![0]!.text).toMatch(/could not be checked.*Cannot redefine/)
  })

  it('leaves a model the fields of its faults', async () => {
    using folder = folderWith(model('').replace('parameters:', 'network: { roles: { peers: 2 } }, parameters:'))
    const faults = [{ name: 'outage', kind: 'crash', role: 'peers', at: '1s' }]
    const { runs } = await sweep({
      model: folder.file,
      network: { latency: '1ms' },
      faults,
      vary: { 'faults.outage.at': [2] },
    })
    expect(runs.map(({ responses, error }) => error ?? responses['count'])).toEqual([2, 2, 2])
  })

  it('is fresh in each call of simulate', async () => {
    using folder = folderWith(model(''))
    const loaded = await loadModel(folder.file)
    expect([simulate(loaded), simulate(loaded)].map(({ responses }) => responses['count'])).toEqual([2, 2])
  })

  it('is fresh in each run of a part, and shared by its copies', async () => {
    using folder = folderWith(`
      import { definePart } from 'meanwhile/parts'
      import { state } from './state.ts'
      export default definePart({
        name: 'own', title: 'Own', parameters: {}, metrics: { made: { unit: '1', doc: 'Copies.' } }, calls: 'nobody',
        make(sim, { name }) {
          state.count++
          return { name, inside: 0, seen: { get made() { return state.count } }, *call() {} }
        },
      })`)
    const system = {
      clients: { part: 'open-clients', rate: 10, calls: 'front' },
      front: { part: 'balancer', calls: 'web' },
      web: { part: folder.file, copies: 2 },
    }
    const { runs } = await sweep({ title: 'Own', system, run })
    expect(runs.map(({ responses }) => responses['web.made'])).toEqual([2, 2, 2])
  })

  it('is warned of if it comes from the wall clock, unless a package reads that while it loads', async () => {
    using folder = folderWith(model('void Date.now()'))
    const kinds = async () => (await sweep({ model: folder.file })).runs.map(({ remarks }) => remarks?.[0]?.kind)
    expect(await kinds()).toEqual(['unseeded', 'unseeded', 'unseeded'])
    mkdirSync(join(folder.path, 'node_modules', 'timed'), { recursive: true })
    writeFileSync(join(folder.path, 'node_modules', 'timed', 'index.js'), 'exports.loadedAt = Date.now()')
    writeFileSync(folder.file, model("import 'timed'"))
    expect(await kinds()).toEqual([undefined, undefined, undefined])
  })

  it('writes its file once in each run, and not again in a checking run', async () => {
    using folder = folderWith('')
    const log = join(folder.path, 'log.txt')
    const append = `appendFileSync(${JSON.stringify(log)}, 'x')`
    const top = `import { appendFileSync, renameSync, rmSync } from 'node:fs'; const log = ${JSON.stringify(log)}`
    const moves = `${append}, renameSync(log, log + 1), rmSync(log, { force: true }), renameSync(log + 1, log)`
    writeFileSync(folder.file, model(top, '', `(${moves})`))
    await sweep({ model: folder.file })
    expect(readFileSync(log, 'utf8')).toBe('x'.repeat(2 * 3))
  })
})
