import { expect, it } from 'vitest'
import { loadProgram } from './import-program.ts'

/** What `f` returns in two runs of a program, and whether these share an evaluation. */
async function twoRuns(maker: string) {
  const map = btoa(JSON.stringify({ version: 3, sources: ['model.ts'], names: [], mappings: '' }))
  const text = `${maker}\nvar f = make(1);\nexport { f };\n//# sourceMappingURL=data:application/json;base64,${map}`
  const program = await loadProgram(text)
  const [first, second] = [0, 1].map(() => {
    const exports = program.forRun!()
    return { exports, value: (exports['f'] as () => number)() }
  })
  return { values: [first!.value, second!.value], isShared: first!.exports === second!.exports }
}

it.each([
  'function make(n) { return () => n }',
  'var make = (n) => () => { const own = [n]; return own.pop() }',
  'var pass = (g) => () => g(); function make(n) { const list = [n]; return pass(() => list[0]) }',
])('shares an evaluation whose closures keep their variables: %s', async (maker) => {
  expect(await twoRuns(maker)).toEqual({ values: [1, 1], isShared: true })
})

it.each([
  'function make(n) { return () => n++ }',
  'function make(n) { { const list = []; return () => list.push(n) } }',
  'var pass = (g) => () => g(); function make(n) { return pass(() => n++) }',
  'function make(n) { const next = () => n++; return () => next() }',
  'function make(n) { return () => (() => n++)() }',
  'function make() { return () => arguments[0]++ }',
  'var make = (n) => ({ n, counter() { return () => this.n++ } }).counter()',
  'function make(n) { return () => n++ || never; let never }',
])('evaluates afresh if a closure has changed its state: %s', async (maker) => {
  expect(await twoRuns(maker)).toEqual({ values: [1, 1], isShared: false })
})
