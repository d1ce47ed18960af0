import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type Manifest, readManifest } from '../../../analysis/manifest.ts'
import type { PlainValue, StudyDescription } from '../../../analysis/record.ts'
import { missingParameters } from '../../../models/framework/model/added.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { presetsOf } from '../../../models/framework/systems/parts/presets.ts'
import { pointId } from '../../study/design/run-id.ts'
import type { Study } from '../../study/study.ts'
import { firstRecords, savedRecords } from './journal.ts'
import type { ParameterValues } from '../../../models/framework/parameters/parameter.ts'

/**
 * The parameters that the model of some results has gained since, each with the value that those results count as
 * having. At that value a parameter is left out of run ids, so the saved ids stay valid.
 */
export function addedSince(
  model: Model,
  { parameters, metrics, added }: StudyDescription,
): ParameterValues | undefined {
  const known = [...parameters, ...metrics].map(({ name }) => name)
  return orNothing({ ...missingParameters(model, known), ...added })
}

/**
 * A study whose runs have the ids that they have in some results folders, though these were made when the model had fewer parameters.
 * @param out results folder of the study; undefined where what it holds does not count
 * @param others whose runs are to be used too
 */
export function withStoredIds<S extends Study>(study: S, out: string | undefined, others: readonly string[] = []): S {
  const { model, description } = study
  // The folder of the study has its rule already, whatever the model has come to say since.
  const inFolder = out === undefined ? undefined : manifestOf(out, model.name)
  const isNamed = (name: string): boolean => inFolder?.study.parameters.some((one) => one.name === name) ?? false
  const added: Record<string, PlainValue> = { ...(inFolder === undefined ? description.added : inFolder.study.added) }
  for (const folder of [...(out === undefined ? [] : [out]), ...others]) {
    const manifest = manifestOf(folder, model.name)
    const ofRuns = firstRecords(folder)
      .filter((record) => record.model === model.name)
      .map(({ parameters, responses }) => missingParameters(model, Object.keys({ ...parameters, ...responses })))
    // A new free factor needs no rule: `IdRule.moved` finds its runs.
    const isNewFactor = (name: string): boolean =>
      manifest?.study.added?.[name] === undefined && (model.free ?? []).some((one) => one.name === name)
    for (const found of [manifest && addedSince(model, manifest.study), ...ofRuns])
      for (const [name, value] of Object.entries(found ?? {}))
        if (!isNamed(name) && !isNewFactor(name)) added[name] ??= value
  }
  return named(study, orNothing(added))
}

/**
 * A study with the values that its presets had when the runs in a folder were saved, so that these can be resumed.
 * @param notice is told which values these are
 */
export function withSavedPresets<S extends Study>(study: S, out: string, notice?: (text: string) => void): S {
  const { model, description } = study
  const likes = Object.keys(model.parameters).filter((name) => name.endsWith('.like'))
  if (likes.length === 0) return study
  // A study may vary its presets, and a journal keeps the runs from before a correction.
  const latest = new Map<string, ParameterValues>()
  for (const { model: name, parameters } of savedRecords(out))
    if (name === model.name) for (const like of likes) latest.set(`${like}=${parameters[like]}`, parameters)
  const changed = new Set<string>()
  const restored = (point: ParameterValues): ParameterValues => {
    const before = likes.flatMap((like) => {
      const saved = latest.get(`${like}=${point[like]}`)
      if (saved === undefined) return []
      const values = { ...missingParameters(model, Object.keys(saved)), ...saved }
      const { sets = {} } = presetsOf({ like: model.parameters[like]! })[String(point[like])] ?? {}
      return Object.entries(sets).flatMap(([key, row]) => {
        const name = like.replace(/like$/, key)
        const { parse } = model.parameters[name]!
        const isOld = !(name in saved) || (row!.was !== undefined && saved[name] === parse(row!.was))
        const isOfPreset = point[name] === parse(row!.value) && description.factors.every((one) => one.name !== name)
        if (!isOld || !isOfPreset || point[name] === values[name]) return []
        changed.add(name)
        return [[name, values[name]!] as const]
      })
    })
    return { ...point, ...Object.fromEntries(before) }
  }
  const points = study.points.map(restored)
  if (changed.size === 0) return study
  notice?.(
    `A preset has been corrected since the runs in ${out} were saved. With --same-code all runs keep the earlier values of ${[...changed].join(', ')}; omit --same-code to get the corrected values.`,
  )
  const windows = study.points.flatMap((point, i) => {
    const window = description.windows?.[pointId(point, description.added)]
    return window === undefined ? [] : [[pointId(points[i]!, description.added), window] as const]
  })
  return {
    ...study,
    points,
    description: { ...description, ...(description.windows && { windows: Object.fromEntries(windows) }) },
  }
}

/** A study as it was when its `runs.csv` with these columns was written: parameters and metrics that came later are left out. */
export function withTableIds<S extends Study>(study: S, columns: readonly string[]): S {
  const { model, description } = study
  const then = named(study, orNothing({ ...description.added, ...missingParameters(model, columns) }))
  const isThere = ({ name }: { readonly name: string }): boolean => columns.includes(name)
  const { parameters, metrics } = then.description
  return {
    ...then,
    description: { ...then.description, parameters: parameters.filter(isThere), metrics: metrics.filter(isThere) },
  }
}

/** The study with its ids made for other `added` parameters; `windows` is keyed by point id, so it is re-keyed. */
function named<S extends Study>(study: S, added: ParameterValues | undefined): S {
  const { added: before, windows, ...description } = study.description
  if (JSON.stringify(before) === JSON.stringify(added)) return study
  const moved = study.points.flatMap((point) => {
    const window = windows?.[pointId(point, before)]
    return window === undefined ? [] : [[pointId(point, added), window] as const]
  })
  return {
    ...study,
    description: { ...description, ...(added && { added }), ...(windows && { windows: Object.fromEntries(moved) }) },
  }
}

const orNothing = (values: ParameterValues): ParameterValues | undefined =>
  Object.keys(values).length === 0 ? undefined : values

/** The manifest of a results folder; undefined where there is none of this model that can be read. */
function manifestOf(folder: string, model: string): Manifest | undefined {
  if (!existsSync(join(folder, 'manifest.json'))) return undefined
  try {
    const manifest = readManifest(folder)
    return manifest.study.model === model ? manifest : undefined
  } catch {
    // A sweep rewrites it.
    return undefined
  }
}
