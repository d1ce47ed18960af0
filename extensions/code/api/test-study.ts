import { existsSync, statSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { hasCode } from '../../../models/framework/model/description.ts'
import { isInlineCode } from '../../../experiments/study/system/code-box.ts'
import { onDisk } from '../../../experiments/study/files/library.ts'
import { openStudy } from '../../../experiments/study/files/load-study.ts'
import { changedSource, isMap } from '../../../experiments/study/text/place.ts'
import { readStudy, type Study } from '../../../experiments/study/study.ts'
import { StudyError } from '../../../experiments/study/text/study-error.ts'
import type { StudyPath, StudySource } from '../../../experiments/study/text/text.ts'
import type { CodeTest } from './code-test.ts'
import { chosenVariant } from '../../../experiments/study/variants/overlay.ts'

/** Keys of a study that only concern the presentation and checking of its results; a test drops them. */
const ofResults = ['charts', 'claims', 'lesson', 'measure']

/** The options of a test, by the keys of a study that they replace. */
const optionOf: Readonly<Record<string, string>> = { fix: 'set', faults: 'faults', measure: 'measure' }

const mapOf = (value: unknown): Readonly<Record<string, unknown>> => (isMap(value) ? value : {})

const without = (map: object, keys: readonly string[]): Record<string, unknown> =>
  Object.fromEntries(Object.entries(map).filter(([key, value]) => !keys.includes(key) && value !== undefined))

/**
 * Reads the system of a test, and bundles its code.
 * @throws {StudyError} for the first problem, with its place in the study file or among the options
 */
export async function studyOfTest(test: CodeTest): Promise<Study> {
  const { system } = test
  const folder = folderOf(test.from ?? '.')
  let study: Study
  if (typeof system === 'string') {
    if (!existsSync(resolve(folder, system))) throw noFile(system, folder)
    const { name, source, library } = await openStudy(relative('.', resolve(folder, system)))
    const [chosen, set] = chosenVariant(source, test.set ?? {})
    study = await readStudy(name, withOptions(chosen, { ...test, set }), library)
  } else {
    const files = Object.values(system).map((part) => mapOf(part)['code'])
    const missing = files.find(
      (file) => typeof file === 'string' && !isInlineCode(file) && !existsSync(resolve(folder, file)),
    )
    if (missing !== undefined) throw noFile(String(missing), folder)
    const source = {
      file: 'simulateCode',
      content: { title: 'Test', system },
      error: optionError,
      place: () => undefined,
    }
    study = await readStudy('test', withOptions(source, test), onDisk(folder))
  }
  if (hasCode(study.model.system)) return study
  throw new Error('simulateCode: the system has no code; expected a box such as { code: "./checkout.ts" }.')
}

const noFile = (path: string, folder: string): Error =>
  new Error(
    `simulateCode: there is no file "${path}" in ${folder}. For paths from the test file, give "from: import.meta.url".`,
  )

function folderOf(from: string | URL): string {
  const path = typeof from === 'string' && !from.startsWith('file:') ? resolve(from) : fileURLToPath(from)
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats === undefined) throw new Error(`simulateCode: from: there is no file or folder "${path}".`)
  return stats.isDirectory() ? path : dirname(path)
}

function optionError([key = '', ...inner]: StudyPath, message: string): StudyError {
  const path = (key === 'run' ? inner : [optionOf[key] ?? key, ...inner]).join('.')
  const text = message.replace(/^fix\./, 'set.').replace(/^run\./, '')
  return new StudyError(
    `simulateCode: ${text.startsWith(path.split('.', 1)[0]!) ? '' : `${path}: `}${text}`,
    'simulateCode',
  )
}

/** A study with the options of a test in place of its own keys. Of how it is run, only the length is kept. */
function withOptions(source: StudySource, test: CodeTest): StudySource {
  const { content } = source
  if (!isMap(content)) return source
  const { faults, set = {}, measure } = test
  const run = mapOf(content['run'])
  // A warm-up that is found from pilot runs has no place in a test.
  const fixedWarmUp = isMap(run['warmUp']) || run['warmUp'] === 'mser-5' ? undefined : run['warmUp']
  const { warmUp = fixedWarmUp ?? 0, horizon = run['horizon'] ?? 10 } = test
  const vary = without(mapOf(content['vary']), Object.keys(set))
  const testContent = {
    ...without({ faults, measure }, []),
    ...(Object.keys(vary).length > 0 && { vary }),
    fix: { ...mapOf(content['fix']), ...set },
    run: { warmUp, horizon, replications: 1 },
  }
  const isOption = ([key = '', name = '']: StudyPath): boolean =>
    key === 'fix' ? name in set : Reflect.get(test, key === 'run' ? name : (optionOf[key] ?? '')) !== undefined
  return changedSource(source, {
    content: { ...without(content, [...ofResults, 'vary']), ...testContent },
    error: (path, ...rest) => (isOption(path) ? optionError(path, rest[0]) : source.error(path, ...rest)),
  })
}
