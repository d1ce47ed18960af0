import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { resolveParameters } from '../../../../models/framework/model/resolve.ts'
import type { Content } from '../catalogue.ts'
import { studyOfText } from '../runs/library.ts'
import { type Setting, withChanges } from '../setting/setting.ts'
import { openingOf } from '../setting/opening.ts'
import { settingOf } from '../setting/use-setting.ts'
import { textToDraw } from './text-to-draw.ts'

const folder = join(import.meta.dirname, '../../../../experiments/studies')
const fileOf = (name: string): string => readFileSync(join(folder, `${name}.yaml`), 'utf8')
const names = ['systems', 'parts'].flatMap((area) =>
  readdirSync(join(folder, area)).flatMap((file) => (file.endsWith('.yaml') ? `${area}/${file.slice(0, -5)}` : [])),
)

/** A drawing has the values that a free factor gave, and no longer that factor. */
const valuesOf = ({ study: { model, points } }: Setting): object =>
  Object.fromEntries(
    Object.entries(resolveParameters(model, points[0]!).values).filter(
      ([key]) => !model.free?.some(({ name }) => name === key),
    ),
  )

it.each(names)('%s is drawn with the setting of its page, as a sound file', async (name) => {
  const given = await openingOf(parse(fileOf(name)) as Content)
  const shown = await settingOf(withChanges(given, given.lesson?.set ?? {}))
  if (shown.study.description.parts === undefined) return
  const text = await textToDraw(`#${name}`, shown.content, shown.study.model)
  expect(valuesOf(await settingOf(parse(text)))).toEqual(valuesOf(shown))
  await expect(studyOfText(name, text)).resolves.toBeDefined()
})

it('leaves the rest of a file as it is, comments and all', async () => {
  const file = fileOf('systems/retry-storm')
  const { content, study } = await settingOf(withChanges(parse(file), { 'retry.attempts': '3' }))
  const lines = (await textToDraw('#systems/retry-storm', content, study.model)).split('\n')
  expect(lines.filter((line) => !file.includes(line))).toEqual([expect.stringMatching(/^ {2}retry:.*attempts: 3/)])
})
