import { parseAllDocuments } from 'yaml'
import { MeasurementError, quotedExcerpt } from '../../../experiments/inputs/measurements/measured-load.ts'

/** Parsed JSON or YAML. Each value is checked where it is used. */
export type Json = any

/** An object of Kubernetes. It keeps no `data`, so nothing of a Secret or a ConfigMap. */
export interface KubeObject {
  /** Its file and line. */
  readonly path: string
  readonly kind: string
  readonly name: string
  readonly namespace: string | undefined
  readonly labels: Json
  readonly spec: Json
}

export const listOf = (value: Json): Json[] => (Array.isArray(value) ? value.filter(Boolean) : [])

type Placed = { readonly namespace?: string | undefined }

/** An unknown namespace fits any. */
export const shareNamespace = (a: Placed, b: Placed): boolean =>
  !a.namespace || !b.namespace || a.namespace === b.namespace

export const hasLabels = (labels: Json, wanted: Json): boolean =>
  Object.entries(wanted ?? {}).every(([key, value]) => String(labels?.[key]) === String(value))

const perCore: Readonly<Record<string, number>> = { core: 1, cores: 1, '%': 100, m: 1e3, u: 1e6, n: 1e9 }

/**
 * Reads `250m` or `0.25`.
 * @param unit of a number without one
 */
export function coresOf(value: unknown, place: string, unit = 'cores'): number {
  const [, digits, suffix = unit] = /^\+?([\d.]+(?:[eE][-+]?\d+)?)\s*(cores?|[%mun])?$/.exec(String(value)) ?? []
  if (Number.isFinite(Number(digits))) return Number(digits) / perCore[suffix]!
  throw new MeasurementError(
    place,
    `${quotedExcerpt(String(value))} is no amount of CPU; expected one such as 0.25 or 250m`,
  )
}

/**
 * The whole number under a key.
 * @param otherwise its default; without one the key is required
 */
export function countOf(parent: Json, key: string, place: string, otherwise?: number): number {
  const text = String(parent?.[key] ?? otherwise ?? '')
  if (/^\d{1,10}$/.test(text)) return Number(text)
  throw new MeasurementError(place, `${key} is ${text ? quotedExcerpt(text) : 'missing'}; expected a whole number`)
}

/** The objects in YAML or JSON; none if the file is about something else. */
export function readObjects(path: string, text: string): KubeObject[] {
  if (!/\bkind["']?\s*:/.test(text)) return []
  const place = (offset: number): string => `${path}:${text.slice(0, offset).split('\n').length}`
  // With `stringKeys`, {{ .Values.x }} is an error, and not a map in a map.
  return parseAllDocuments(text, { merge: true, stringKeys: true, uniqueKeys: false }).flatMap((document) => {
    const [error] = document.errors
    if (error === undefined) return objectsIn(document.toJS(), place(document.contents?.range[0] ?? 0))
    // The parser's message would quote the file, which may hold a secret.
    const problem = text.slice(document.range[0]).includes('{{')
      ? 'this is a template; render it first, as in: helm template CHART > manifests.yaml'
      : `this is not valid YAML or JSON (${error.code.toLowerCase().replaceAll('_', ' ')}); correct the line`
    throw new MeasurementError(place(error.pos[0]), problem)
  })
}

function objectsIn(json: Json, path: string): KubeObject[] {
  const { kind, metadata, spec, items = json } = json ?? {}
  if (Array.isArray(items)) return items.flatMap((item) => objectsIn(item, path))
  if (typeof kind !== 'string') return []
  const { name = '', namespace, labels } = metadata ?? {}
  return [
    { path, kind, name: String(name), namespace: namespace ? String(namespace) : undefined, labels, spec: spec ?? {} },
  ]
}
