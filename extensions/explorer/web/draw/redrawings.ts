import { list } from '../../../../analysis/words.ts'
import { caught } from '../../../../models/framework/values/value-problem.ts'
import type { Redrawing } from '../limit/shortfall.ts'
import { thePart } from '../limit/the-part.ts'
import { faultsIn, withFaultValue } from './edit-faults.ts'
import { copiesOf, press, withCopies } from './edit-parts.ts'
import { NotEditable, withValueOf } from './edit-text.ts'
import { usualItems } from './items.ts'
import { readText } from './read-text.ts'

/** Further parts that may let a drawing withstand its faults: no parameter does that for a single point of failure. */
export function redrawingsOf(text: string): Redrawing[] {
  const read = readText(text)
  const faults = faultsIn(read.content)
  const single = Object.keys(read.parts).filter(
    (name) =>
      read.parts[name]!['part'] === 'station' &&
      copiesOf(read, name) === 1 &&
      faults.some((fault) => fault['part'] === name),
  )
  const withSpares = (): string =>
    faults.reduce(
      (left, { part }, i) =>
        single.includes(String(part)) ? withFaultValue(left, i, 'part', `${String(part)}.1`) : left,
      single.reduce((left, name) => withCopies(left, name, 2), text),
    )
  const withRetry = (): string => {
    const pressed = press(
      text,
      usualItems.find(({ kind }) => kind === 'retry')!,
    )
    return pressed.did === 'added' ? withValueOf(pressed.text, pressed.name, 'attempts', 4) : text
  }
  const edits = [
    [`A second copy of ${list(single.map(thePart))}, which no fault strikes`, withSpares],
    ['A retry with 4 attempts', withRetry],
  ] as const
  return (faults.length === 0 ? [] : edits).flatMap(([words, edit]) => {
    const edited = caught(NotEditable, edit)
    return typeof edited === 'string' && edited !== text
      ? { words, text: edited, content: readText(edited).content }
      : []
  })
}
