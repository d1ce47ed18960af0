import type { Recording, Series } from '../../experiments/explorer/recording/recording.ts'

const happens = (series: Series): boolean => series.some((value) => value > 0)

interface KeyProps {
  readonly recording: Recording | undefined
  /** See `Layout.isTerse`. */
  readonly isTerse: boolean
}

/** What the dots and the hatching mean, as far as a run has them. */
export function Key({ recording, isTerse }: KeyProps) {
  const { wires = [], parts = {} } = recording ?? {}
  const hasWaste = Object.values(parts).some((copies) =>
    copies.some(({ wasted, servers }) => happens(wasted) && happens(servers)),
  )
  const hasQueues = Object.values(parts).some(
    (copies) => copies.length > 1 && copies.some(({ queue }) => queue.some((jobs) => jobs >= 0.5)),
  )
  const hasRepeats = wires.some(({ repeated }) => happens(repeated))
  const items = [
    ['plain', hasRepeats ? 'first attempt, or answer in time' : 'request, or answer in time'],
    hasRepeats && ['repeated', 'repeated attempt'],
    wires.some(({ failures, late }) => happens(failures) || happens(late)) && ['lost', 'failed or too late'],
    hasWaste && ['wasted', 'server busy for a caller who has gone'],
  ].filter((item) => item !== false)
  return (
    <ul class="key" aria-hidden="true">
      {items.map(([look, words]) => (
        <li key={look}>
          <i class={look} /> {words}
        </li>
      ))}
      {isTerse && hasQueues && <li>+7: seven waiting at that copy</li>}
    </ul>
  )
}
