import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { checkoutCopy } from '../../testing/checkout-copy.ts'
import { follow } from '../../../tools/samples/follow.ts'
import { pageOfNewModel, pagesToFollow, readPage, samplesOf } from '../../../tools/samples/pages.ts'

let root: string

beforeAll(() => {
  root = checkoutCopy()
})

afterAll(() => rmSync(root, { recursive: true, force: true }))

const run = (...words: string[]) =>
  spawnSync(process.execPath, ['dist/cli/main.js', ...words], { cwd: root, encoding: 'utf8' })

// The page also validates, builds and tests the model.
it.each(pagesToFollow().filter((page) => page === pageOfNewModel))(
  'makes the model of %s, from top to bottom',
  async (page) => {
    const samples = samplesOf(page, readPage(page))
    expect(await follow(samples, root, join(root, 'dist/cli/main.js'))).toBeUndefined()
  },
  300_000,
)

// It comes before the tests that leave the bundle out of date, which saves a build.
it('packs no bundle that lacks a change, and builds none with a change that was undone', () => {
  const source = join(root, 'models/queueing/mmc/model.ts')
  const before = readFileSync(source, 'utf8')
  expect(existsSync(join(root, 'dist/models/facts.json.gz')), 'the bundle is up to date').toBe(true)
  writeFileSync(source, before.replace("title: '", "title: 'Undone "))
  writeFileSync(join(root, 'small.yaml'), 'model: queueing/mmc\ntitle: Small\nrun: { replications: 2 }\n')
  expect(run('sweep', 'small.yaml').status).toBe(0)
  expect(run('pack', 'small.yaml').stderr).toContain('First run: npm run build')
  writeFileSync(source, before)
  expect(spawnSync('npm', ['run', 'build'], { cwd: root }).status).toBe(0)
  expect(run('describe', 'queueing/mmc').stdout).toMatch(/^queueing\/mmc: (?!Undone)/)
}, 300_000)

describe('a new model', () => {
  it('is compiled at once, is listed and runs', () => {
    const { status, stdout, stderr } = run('new', 'model', 'testing/fresh-one')
    expect(stderr).toBe('')
    expect(status).toBe(0)
    expect(stdout).toContain('models/testing/fresh-one/model.ts\n')
    expect(run('list').stdout).toMatch(/^testing\/fresh-one +- +Fresh one \(testing\)$/m)
    expect(run('sweep', 'testing/fresh-one', '--plan', '--no-pilot').status).toBe(0)
  })

  it('is not written over one that is there', () => {
    const before = readFileSync(join(root, 'models/queueing/mmc/model.ts'), 'utf8')
    const { status, stderr } = run('new', 'model', 'queueing/mmc')
    expect(stderr).toBe(
      'error: models/queueing/mmc/model.ts already exists. Choose another name, or delete it first.\n',
    )
    expect(status).toBe(1)
    expect(readFileSync(join(root, 'models/queueing/mmc/model.ts'), 'utf8')).toBe(before)
  })

  it('is compiled again when its source has changed, and forgotten when its folder is gone', () => {
    const source = join(root, 'models/testing/fresh-one/model.ts')
    const before = readFileSync(source, 'utf8')
    writeFileSync(source, `${before}export export\n`)
    // It stops itself alone, whenever it is asked for.
    for (const _ of [1, 2]) {
      const broken = run('run', 'testing/fresh-one')
      expect(broken.status).toBe(1)
      expect(broken.stderr).toMatch(
        /^warning: does not compile: models\/testing\/fresh-one\/model\.ts\(43,1\): error TS\d+: /,
      )
    }
    expect(run('run', 'queueing/mmc', '--horizon', '100s', '--warm-up', '0s').status).toBe(0)
    writeFileSync(source, before.replace("title: '", "title: 'Mended "))
    expect(run('list').stdout).toMatch(/^testing\/fresh-one +- +Mended /m)

    for (const parent of ['models', 'experiments/studies']) rmSync(join(root, parent, 'testing'), { recursive: true })
    expect(run('list').stdout).not.toContain('testing/fresh-one')
    expect(existsSync(join(root, 'build/models/testing/fresh-one'))).toBe(false)
  })
})

it('runs a changed part from the first command on, although the bundle has the old one', () => {
  const source = join(root, 'models/parts/retry/part.ts')
  writeFileSync(source, readFileSync(source, 'utf8').replace("title: '", "title: 'Mended "))
  const { stdout, stderr } = run('describe', 'retry')
  expect(stderr).toBe('')
  expect(stdout).toContain('Mended ')
})
