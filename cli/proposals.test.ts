import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { globSync } from 'tinyglobby'
import { expect, it } from 'vitest'
import { packageRoot } from '../models/catalogue/package-root.ts'
import { makeProgram } from './program.ts'
import { proposals, testedElsewhere } from './testing/proposals.ts'

// init.ts and skeleton.ts have no messages: they write the files of a new project.
const ignore = ['**/*.test.ts', '**/testing/**', 'cli/commands/models/{init,skeleton}.ts']
const sources = globSync('{analysis,cli,experiments,models,runtime,web}/**/*.{ts,tsx}', { cwd: packageRoot, ignore })
  .map((file) => ({ file, text: readFileSync(join(packageRoot, file), 'utf8') }))
  .filter(({ text }) => text.includes('meanwhile'))
  .map(({ file, text }) => ({ file, text: text.replaceAll(/^ *(\/\/|\/?\*).*/gm, '') }))
const commands = makeProgram().commands

it('lists every message that builds a command, so that a test runs it', () => {
  const built = /'meanwhile',\s+'([a-z-]+)'|meanwhile ([a-z-]+) (?:[\w/-]+ ?)?\$\{/g
  const found = sources.flatMap(({ file, text }) => Array.from(text.matchAll(built), ([, a, b]) => `${file} ${a ?? b}`))
  const listed = [...proposals.map(({ of }) => of), ...testedElsewhere].flatMap(([file, ...names]) =>
    names.map((name) => `${file} ${name}`),
  )
  expect(new Set(found), 'Quote it with commandLine, and add it to cli/testing/proposals.ts').toEqual(new Set(listed))
})

it('names only options that exist in the fixed commands of messages and help', () => {
  const unknown = sources.flatMap(({ file, text }) =>
    Array.from(text.matchAll(/meanwhile ([a-z-]+)((?: [\w./=%<>:-]*[\w/%>])+)/g)).flatMap(([, name, words]) => {
      const flags = commands.find((one) => one.name() === name)?.options.map(({ long }) => long) ?? []
      const wrong = words!.split(' ').filter((word) => /^--(?!help)/.test(word) && !flags.includes(word))
      return wrong.map((flag) => `${file}: ${name} ${flag}`)
    }),
  )
  expect(unknown).toEqual([])
})
