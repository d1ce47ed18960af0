import type { PartKind } from './part.ts'
import { presetsOf } from './presets.ts'

/** A preset as `describe` and the page of products show it. */
export interface PresetText {
  readonly like: string
  /** The product and the version that was read. */
  readonly heading: string
  readonly source: string
  /** How it is known to match the product, in a sentence. */
  readonly evidence: string
  readonly sets: readonly { key: string; value: string; doc: string; source: string | undefined }[]
  /** A setting of the product, and the keys to write for it. */
  readonly options: readonly [setting: string, keys: string][]
  readonly omits: string | undefined
}

const overTcp = { key: 'network.transport', value: 'tcp', doc: 'On a network, it talks over TCP.', source: undefined }

/** The presets of a kind of part or of a model, with their values as people write them. */
export function presetsOfPart({ parameters }: Pick<PartKind, 'parameters'>): PresetText[] {
  return Object.entries(presetsOf(parameters)).map(
    ([like, { product, version, source, runAgainst, transport, sets, options = {}, omits }]) => ({
      like,
      heading: `${product} (${version})`,
      source,
      evidence:
        runAgainst === undefined
          ? 'Read in its source or documentation, and not run against it.'
          : `Run against ${runAgainst}.`,
      sets: Object.entries(sets)
        .map(([key, row]): PresetText['sets'][number] => {
          const parameter = parameters[key]!
          return { key, value: parameter.format(parameter.parse(row!.value)), doc: row!.doc, source: row!.source }
        })
        .concat(transport === undefined ? [] : overTcp),
      options: Object.entries(options),
      omits,
    }),
  )
}

/** What a kind of part has by class of requests; undefined if nothing. */
export function byClassText({ byClass }: PartKind): string | undefined {
  const { parameters = [], metrics = [] } = byClass ?? {}
  const sentences = [
    ...(parameters.length === 0 ? [] : [`Parameters by class, under byClass: ${parameters.join(', ')}.`]),
    ...(metrics.length === 0 ? [] : [`Metrics by class, as PART.CLASS.METRIC: ${metrics.join(', ')}.`]),
  ]
  return sentences.length === 0 ? undefined : sentences.join('\n')
}
