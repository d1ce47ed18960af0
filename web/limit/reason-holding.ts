import { capitalPart, count, figure, share, thePart } from './amounts.ts'
import { moreCalls } from './causes.ts'
import type { Measured } from './measured.ts'
import { busiestOf } from './reason-other.ts'
import { callBars, handles, type Reason } from './reason-types.ts'

/** Utilisation from which a part is full, as in the drawing of the system. */
const full = 0.97

/** The busiest part of a system that meets its objective, and how far it is from full. @param parts callers first */
export function whyItHolds(seen: Measured, parts: readonly string[]): Reason {
  const part = busiestOf(seen, parts)
  if (part === undefined) return { headline: 'No part is full.', sentences: [moreCalls(seen, parts.at(-1)!)], bars: [] }
  const [busiest, mean] = [seen.busiest(part), seen.of(part, 'utilisation')]
  const arriving = seen.arriving(part)
  const capacity = seen.capacity(part)
  if (busiest > 0.5 && busiest > 1.3 * mean)
    return {
      part,
      headline: `It holds. The busiest copy of ${thePart(part)} is ${share(busiest)} busy.`,
      sentences: [`The average of its ${count(seen.copies(part), 'copies')} is ${share(mean)}.`],
      bars: [
        { label: 'Busiest copy', value: busiest, text: share(busiest), isTooMuch: busiest >= full },
        { label: 'Average copy', value: mean, text: share(mean) },
      ],
    }
  const rejected = seen.rejected(part)
  const rejects = rejected > 0.005 ? `It rejects ${share(rejected)} of its calls.` : undefined
  if (mean >= full)
    return {
      part,
      headline: `It holds, though ${thePart(part)} is full.`,
      sentences: [`${figure(arriving)} calls per second arrive, and its ${handles(seen, part)}.`, rejects],
      bars: callBars(arriving, 'Calls it handles', capacity),
    }
  // The time per call of a part that is nearly idle, or fails, says little about its capacity.
  const isKnown =
    capacity > arriving && (mean >= 0.05 || capacity === seen.nominal(part)) && seen.of(part, 'failed') < 0.005
  return (
    catchesUp(seen, part) ?? {
      part,
      headline: `It holds. The busiest part is ${thePart(part)}, which is ${share(mean)} busy.`,
      sentences: [
        moreCalls(seen, part),
        isKnown
          ? `Its ${handles(seen, part, 'can handle')} calls per second, ${figure(capacity / arriving, 2)} times as many as arrive.`
          : undefined,
        rejects,
      ],
      bars: isKnown ? callBars(arriving, 'Calls it can handle', capacity) : [],
    }
  )
}

/** Of a part that was overloaded before the runs measure, behind a retry that cannot keep it so. */
function catchesUp(seen: Measured, part: string): Reason | undefined {
  const { warmUp, horizon } = seen.runs[0]!
  const wasOverloaded = seen.model.overloads!(seen.p, horizon).some(
    (one) => one.part === part && (one.until ?? Infinity) <= warmUp,
  )
  const [retry, ...others] = seen.before(part).filter((one) => seen.kindOf(one) === 'retry')
  if (!wasOverloaded || retry === undefined || others.length > 0) return undefined
  const attempts = Number(seen.p[`${retry}.attempts`])
  const requests = seen.arriving(part)
  const worst = requests * attempts
  if (attempts < 2 || requests !== seen.arriving(retry) || !(worst < seen.capacity(part))) return undefined
  return {
    part,
    headline: `${capitalPart(part)} catches up.`,
    sentences: [
      `Even when every call times out, only ${figure(requests)} requests × ${attempts} attempts = ${figure(worst)} calls per second arrive.`,
      `Its ${handles(seen, part)}, so the queue empties.`,
    ],
    bars: callBars(worst, 'Calls it handles', seen.capacity(part)).map((bar, i) =>
      i === 0 ? { ...bar, label: 'Calls at worst' } : bar,
    ),
  }
}
