import { isSeq, type Node, parseDocument } from 'yaml'
import type { FaultOf } from '../../../../models/framework/parameters/faults/part-faults.ts'
import { parseQuantity } from '../../../../models/framework/values/quantity.ts'
import type { Content } from '../catalogue.ts'
import { changed, flowing, linesOf, NotEditable, onOneLine, pairOf, withKey } from './edit-text.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** The faults that a study lists, as they are written. */
export function faultsIn({ faults }: Content): readonly FaultOf[] {
  const isFault = (fault: unknown): boolean => typeof (fault as FaultOf | null)?.kind === 'string'
  return Array.isArray(faults) && faults.every(isFault) ? (faults as FaultOf[]) : []
}

/** The parts or copies that a fault names. */
export const partsOfFault = (fault: FaultOf): string[] => [fault['parts'] ?? fault['part'] ?? []].flat().map(String)

/** The text with one more fault, on a line of its own. */
export function withFault(text: string, fault: FaultOf): string {
  const document = parseDocument(text)
  const list = document.get('faults', true)
  const line = `- ${onOneLine(fault)}`
  if (isSeq<Node>(list) && list.items.length > 0) {
    if (list.flow === true) return changed(text, ['faults'], (whole) => whole.addIn(['faults'], flowing(whole, fault)))
    const start = list.range![0]
    const indent = ' '.repeat(start - (text.lastIndexOf('\n', start) + 1))
    const [, end] = linesOf(text, list, list.items.at(-1)!)
    return `${text.slice(0, end)}\n${indent}${line}${text.slice(end)}`
  }
  const pair = pairOf(document, 'faults')
  if (pair !== undefined && !isSeq(list) && (document.get('faults') ?? 'none') !== 'none')
    throw new NotEditable('These faults are not written as a list. Edit them in the study file.')
  const { key, value } = pair ?? pairOf(document, 'system')!
  const [start, end] = linesOf(text, key, value ?? key)
  return `${pair ? text.slice(0, start) : `${text.slice(0, end)}\n`}faults:\n  ${line}${text.slice(end)}`
}

/** The text with another value in a fault; undefined takes it away. */
export const withFaultValue = (text: string, index: number, key: string, value: unknown): string =>
  withKey(text, ['faults', index], key, value)

/** The text in which faults of fixed durations last so many times as long. */
export const withDurationsTimes = (text: string, faults: readonly FaultOf[], factor: number): string =>
  faults.reduce(
    (left, fault, i) =>
      withFaultValue(left, i, 'for', `${toDigits(factor * parseQuantity(String(fault['for']), 's'), 12)}s`),
    text,
  )

/** The text of a study file without the fault at an index. The last one takes the key `faults` with it, if unneeded. */
export function withoutFault(text: string, index: number): string {
  const document = parseDocument(text)
  const { key, value: list } = pairOf(document, 'faults')!
  if (!isSeq<Node>(list)) return text
  if (list.items.length === 1) {
    const [start, end] = linesOf(text, key, list)
    // Only a system with the key has the parameter `intensity` and the metric `recovery`.
    const rest = /\bintensity\b|\.recovery\b/.test(text) ? 'faults: none\n' : ''
    return text.slice(0, start) + rest + text.slice(end + 1)
  }
  if (list.flow === true) return changed(text, ['faults'], (whole) => whole.deleteIn(['faults', index]))
  const [start, end] = linesOf(text, list.items[index]!, list.items[index]!)
  return text.slice(0, start) + text.slice(end + 1)
}
