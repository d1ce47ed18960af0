import { SourceMap } from 'node:module'
import { unescape } from 'node:querystring'
import type { CodeBundle } from './bundle.ts'

const maps = new WeakMap<CodeBundle, SourceMap>()

/** What stacks call the text of a bundle. */
export const scriptName = ({ entry }: CodeBundle): string => `simulated:${entry}`

/** The stack of the present call, deep enough to reach the user's code from inside a package. */
export function stackHere(): string {
  const { stackTraceLimit, prepareStackTrace } = Error
  Object.assign(Error, { stackTraceLimit: 100, prepareStackTrace: undefined })
  const { stack = '' } = new Error()
  Object.assign(Error, { stackTraceLimit, prepareStackTrace })
  return stack
}

/**
 * Where a stack is in the sources of a bundle: `checkout.ts:12`, or `checkout.ts:12, through p-retry/index.js:80` from inside a package.
 * @returns undefined if it has no frame there
 */
export function placeIn(bundle: CodeBundle, stack: unknown): string | undefined {
  if (!maps.has(bundle)) maps.set(bundle, new SourceMap(JSON.parse(bundle.map)))
  const places = String(stack)
    .split('\n')
    .flatMap((frame) => {
      const [, line, column] = /:(\d+):(\d+)\)?$/.exec(frame) ?? []
      if (line === undefined || !frame.includes(`${scriptName(bundle)}:`)) return []
      // The calls that guard-loops.ts inserts shift columns to the right, but the nearest entry still has the line.
      const entry = maps.get(bundle)!.findEntry(Number(line) - 1, Number(column) - 1)
      const isKnown = 'originalSource' in entry && entry.generatedLine === Number(line) - 1
      return isKnown && !entry.originalSource.includes(':')
        ? [`${unescape(entry.originalSource)}:${entry.originalLine + 1}`]
        : []
    })
  const userPlace = places.find((place) => !place.includes('node_modules/'))
  const [first] = places.map((place) => place.replace(/^.*node_modules\//, ''))
  return userPlace === undefined || userPlace === first ? first : `${userPlace}, through ${first}`
}
