import { Select } from '../select.tsx'
import type { Frame } from '../../experiments/explorer/protocol.ts'
import type { TimeWindow } from './time-window.ts'
import { Timeline } from './timeline.tsx'

/** Names that are given at most. */
const most = 12

interface ProcessesProps {
  readonly frame: Frame
  readonly window: TimeWindow
  /** Of which more is known; empty for none. */
  readonly asked: string
  readonly onAsk: (name: string) => void
}

/** The processes of the engine over time, and what one of them waits for. */
export function Processes({ frame, window, asked, onAsk }: ProcessesProps) {
  const { processRows } = frame
  return (
    <details open>
      <summary>Processes and what they wait for</summary>
      <Waits {...{ frame, asked, onAsk }} />
      {processRows && (
        <Timeline
          group={processRows}
          window={window}
          rowHeight={18}
          onPick={({ what }) => onAsk(what.split(': ')[0]!)}
        />
      )}
    </details>
  )
}

/** What one process waits for, and who is in its way. */
function Waits({ frame: { processes }, asked, onAsk }: Pick<ProcessesProps, 'frame' | 'asked' | 'onAsk'>) {
  const one = processes.find(({ name }) => name === asked)
  const others = one?.heldUpBy ?? []
  return (
    <div class="waits">
      <label>
        What does it wait for?{' '}
        <Select value={asked} among={processes.map(({ name }) => name)} onChoose={onAsk}>
          <option value="">choose or click a process</option>
          {asked !== '' && one === undefined && <option>{asked}</option>}
        </Select>
      </label>
      {asked !== '' && (
        <p>
          {one === undefined ? (
            `${asked} does not exist at this time.`
          ) : (
            <>
              {one.name} waits for: <strong>{one.waitsFor}</strong>
              {one.place && `, at position ${one.place.is} of ${one.place.of} in the queue`}.
            </>
          )}
          {others.length > 0 && (
            <>
              {' '}
              Blocked by:{' '}
              {others.slice(0, most).map((name) => (
                <button key={name} type="button" onClick={() => onAsk(name)}>
                  {name}
                </button>
              ))}
              {others.length > most && ` and ${others.length - most} more`}
            </>
          )}
        </p>
      )}
    </div>
  )
}
