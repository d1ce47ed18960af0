import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { hasManifest } from '../../../analysis/manifest.ts'
import { baseOf, linkToView } from '../../../experiments/explorer/view-link.ts'
import { registerModel } from '../../../experiments/inputs/user-model/register-model.ts'
import { bundledStudies } from '../../../experiments/study/files/bundled.ts'
import { textOf } from '../../../experiments/study/files/library.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { isModule } from '../../../experiments/study/files/module.ts'
import { linkTo, readLink, textInLink } from '../../../experiments/study/study-link.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { textOfValue } from '../../../models/contract/data/input-texts.ts'
import { hasCode } from '../../../models/contract/model/description.ts'
import type { Model } from '../../../models/definition.ts'
import type { SettingOptions } from '../../options/options.ts'
import { runOfOptions, runOfResults, type ShownRun, studyOfResults } from './shown-run.ts'

/** What the explorer is to show. */
export interface Shown {
  /** The part of the page's address that brings the study: the name of a bundled one, the content of another. */
  readonly place: string
  /** The text of the module of a model that is not bundled. */
  readonly program?: string
  /** The study, if its system has code: the server does its runs. */
  readonly withCode?: Study
}

/** The options that select one run. */
export interface RunOptions extends SettingOptions {
  /** Id of a run in a results folder, or its first digits. */
  readonly run?: string | undefined
}

const isResults = (folder: string): boolean => hasManifest(folder) || existsSync(join(folder, 'runs.csv'))

/**
 * Finds what is to be explored: a study, a model at its defaults, the study of a results folder, or one run.
 * @throws when there is none, or the options do not apply to it
 */
export async function findShown(given?: string, options: RunOptions = { set: [] }): Promise<Shown> {
  const { set, seed, replications, warmUp, horizon, run } = options
  const isSet = set.length > 0 || (seed ?? replications ?? warmUp ?? horizon) !== undefined
  const [, inAddress] = /^(?:https?:\/\/[^#]*)?(#.+)$/.exec(given ?? '') ?? []
  if (isSet) {
    if (given === undefined || (run ?? inAddress) !== undefined || isResults(given))
      throw new Error(
        '--set, --seed, --replications, --warm-up and --horizon apply to a model or a system, as in: meanwhile explore queueing/mmc --set servers=12',
      )
    return ofRun(await runOfOptions(given, options))
  }
  if (run !== undefined) return ofRun(await runOfResults(run, given ?? 'results'))
  if (given === undefined) return { place: '' }
  if (inAddress !== undefined) return await findLinked(inAddress)
  if (bundledStudies().some(({ name }) => name === given)) return { place: `#${given}` }
  if (/\.(ya?ml|study\.m?[jt]s)$/i.test(given)) return ofStudy(await loadStudy(given))
  if (isResults(given)) return ofStudy(await studyOfResults(given))
  const { model } = await registerModel(given)
  return withModel(linkTo({ title: model.title, model: model.name }), model)
}

/** What somebody has copied from the page. @throws when a part of it is missing */
async function findLinked(place: string): Promise<Shown> {
  const base = baseOf(place)
  if (base === '#draw') return { place }
  if (!/^#(?:study|draw)=/.test(base)) {
    const shown = await findShown(base.slice(1))
    return { ...shown, place: shown.place + place.slice(base.length) }
  }
  const text = textInLink(place) ?? textInLink(place, 'drawing')
  if (text === undefined) throw new Error('The link is truncated: copy all of it and put it in quotes.')
  const { model } = ((await readLink(place)) ?? {}) as { readonly model?: string }
  return model === undefined ? { place } : withModel(place, (await registerModel(model)).model)
}

/** A system goes to the page as the text of its file, if any, so that the editor keeps the comments. */
function ofStudy(study: Study): Shown {
  const { content, model, file, description } = study
  if (content.system === undefined) return withModel(linkTo(asText({ ...content, model: model.name })), model)
  return {
    place: linkTo(isModule(file) || description.set ? asText(content) : textOf(file, 'study ')),
    ...(hasCode(model.system) && { withCode: study }),
  }
}

/** The page takes text for a study, and JSON for one setting of it. */
const asText = (content: object): string => stringify(JSON.parse(JSON.stringify(content)))

function ofRun({ model, system, content, replication }: ShownRun): Shown {
  const place = linkToView(linkTo(content), { set: {}, replication: replication || undefined })
  if (system === undefined) return withModel(place, model)
  return { place, ...(hasCode(model.system) && { withCode: system }) }
}

function withModel(place: string, { program }: Model): Shown {
  return program === undefined ? { place } : { place, program: textOfValue(program)! }
}
