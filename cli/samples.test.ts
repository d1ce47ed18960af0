import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sampled } from '../.ci/sample.ts'
import { packageRoot } from '../models/framework/package-root.ts'
import { installedCopy, type InstalledCopy } from './testing/installed-copy.ts'
import { follow } from '../tools/samples/follow.ts'
import {
  allPages,
  type CommandLine,
  commandsOf,
  commandsWithin,
  pageOfNewModel,
  pagesToFollow,
  picturesOf,
  readPage,
  type Sample,
  samplesOf,
} from '../tools/samples/pages.ts'
import { compilePrograms, folderOf, wrongProgram } from '../tools/samples/programs.ts'
import { wrongStudy } from '../tools/samples/studies.ts'
import { wrongWords } from '../tools/samples/words.ts'

// What a reader copies from a page works: CONTRIBUTING.md tells how samples are marked.

const pages = allPages().map((page) => {
  const text = readPage(page)
  return { page, text, samples: samplesOf(page, text) }
})
const installed = pages.filter(({ page }) => page !== pageOfNewModel)

/** Samples in some language, each with its place. */
const samplesIn = (...languages: string[]): [place: string, sample: Sample][] =>
  installed
    .flatMap(({ samples }) => samples.filter(({ language }) => languages.includes(language)))
    .map((sample) => [`${sample.page}:${sample.line}`, sample])

const programs = samplesIn('ts', 'js').filter(([, { notRun }]) => notRun === undefined)

/** What programs and commands do takes as long as all other tests together. */
const doesAll = process.env['MEANWHILE_LONG_TESTS'] !== undefined

let copy: InstalledCopy
let compiled: string

beforeAll(() => {
  if (!doesAll) return
  const samples = programs.map(([, sample]) => sample)
  copy = installedCopy()
  compiled = compilePrograms(copy, samples)
}, 60_000)

afterAll(() => copy?.remove())

describe.runIf(doesAll)('a program on a page', () => {
  it('compiles in strict mode, as all of them do', () => expect(compiled).toBe(''))

  const drawn = sampled(programs, 0.15, ([place]) => place)
  const chosen = programs.filter((one) => one[1].page === 'README.md' || drawn.includes(one))

  it.concurrent.each(chosen)('%s runs, and prints what it says', async (_place, sample) => {
    expect(await wrongProgram(copy, sample)).toBeUndefined()
  })
})

describe('a study on a page', () => {
  it.each(samplesIn('yaml'))('%s can be read', async (_place, sample) => {
    expect(await wrongStudy(sample, pages.find(({ page }) => page === sample.page)!.samples)).toBeUndefined()
  })
})

describe('commands on a page', () => {
  const followed = pagesToFollow().filter((page) => page !== pageOfNewModel)

  function followPage(page: string): Promise<string | undefined> {
    const folder = join(copy.folder, folderOf({ page }))
    // Recorded data lies where it does for a reader of the project.
    cpSync(join(packageRoot, 'docs/data'), join(folder, 'docs/data'), { recursive: true })
    const { samples } = pages.find((each) => each.page === page)!
    return follow(samples, folder, join(copy.folder, '../dist/cli/main.js'))
  }

  it.runIf(doesAll).concurrent.for(followed)(
    '%s do what they should, from top to bottom',
    { timeout: 300_000 },
    async (page, context) => {
      expect(await followPage(page)).toBeUndefined()
      for (const { made, stored } of picturesOf(page, readPage(page))) {
        const picture = readFileSync(join(copy.folder, folderOf({ page }), made), 'utf8')
        await context.expect(picture).toMatchFileSnapshot(stored)
      }
    },
  )

  const notRun = pages.flatMap(({ page, text, samples }) => {
    const made = Array.from(text.matchAll(/meanwhile new model ([\w/-]+)/g), ([, name]) => name!)
    const skipped = samples.filter((sample) => sample.language === 'sh' && sample.notRun !== undefined)
    return [...skipped.flatMap(commandsOf), ...commandsWithin(page, text)].map((command) => ({ ...command, made }))
  })

  async function problemsOf(commands: typeof notRun): Promise<string[]> {
    const problems: string[] = []
    for (const { page, line, text, made } of commands) {
      const problem = await wrongWords(text, made)
      if (problem !== undefined) problems.push(`${page}:${line}: ${text}: ${problem}`)
    }
    return problems
  }

  /** The options of a script, but for the main benchmark, are checked by starting it. */
  const startsScript = ({ text }: CommandLine): boolean => /\bnpm run (?!bench -- --).* --[a-z]/.test(text)

  it('exist, with their options, also where they are not run', async () =>
    expect(await problemsOf(notRun.filter((command) => !startsScript(command)))).toEqual([]))

  it('give scripts the options that these take', { tags: 'long' }, async () => {
    const commands = sampled(notRun.filter(startsScript), 0.15, ({ text }) => text)
    expect(await problemsOf(commands)).toEqual([])
  })
})
