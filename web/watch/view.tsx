import type { Frame, Span } from '../../experiments/explorer/protocol.ts'
import { quantity } from '../words/amounts.ts'
import { Messages } from './messages.tsx'
import { Overlay } from './overlay.tsx'
import type { TimeWindow } from './time-window.ts'
import { Timeline } from './timeline.tsx'
import './view.css'

/** CSS pixels for the rows of all timelines on a stage, and the groups of rows that it has room for. */
const room = 132
const mostGroups = 3

/** Whether a frame has something to draw. */
export const hasView = ({ nodes, messages, rows }: Frame): boolean =>
  nodes !== undefined || (messages?.lanes.length ?? 0) > 0 || rows.length > 0

interface ViewProps {
  readonly frame: Frame
  readonly window: TimeWindow
  /** How long a message between nodes is seen after it has arrived, s. */
  readonly underWay: number
  /** Whether it has to fit above a curve. */
  readonly isCompact?: boolean
  readonly onPick?: ((span: Span) => void) | undefined
}

/** What a model is made of at a moment: its nodes, or its messages and servers over the time before. */
export function View({ frame, window, underWay, isCompact = false, onPick }: ViewProps) {
  const { nodes, messages, rows } = frame
  if (nodes !== undefined)
    return (
      <div class="model-view">
        <Overlay shown={nodes} messages={messages} now={window.now} underWay={underWay} />
      </div>
    )
  const lanes = messages?.lanes.length ?? 0
  const groups = isCompact ? rows.slice(0, lanes > 0 ? mostGroups - 1 : mostGroups) : rows
  const count = groups.reduce((sum, group) => sum + group.rows.length, 0)
  const fitting = Math.floor((lanes > 0 ? room / 2 : room) / count)
  const rowHeight = isCompact ? Math.max(3, Math.min(20, fitting)) : 18
  const span = window.to - window.from
  return (
    <div class="model-view">
      {lanes > 0 && (
        <Messages shown={messages!} window={window} height={lanes > 4 ? 180 : groups.length > 0 ? 96 : 140} />
      )}
      {groups.map((group) => (
        <Timeline key={group.name} {...{ group, window, rowHeight, onPick }} />
      ))}
      {frame.isCrowded && <p>Slow down to see individual servers and processes.</p>}
      <p class="seen">
        <span>{window.from > 0 ? `${quantity(span, 's')} ago` : '0'}</span>
        {groups.length < rows.length && (
          <span>
            Not shown:{' '}
            {rows
              .slice(groups.length)
              .map(({ name }) => name)
              .join(', ')}
          </span>
        )}
        <span>{window.from > 0 ? 'now' : quantity(span, 's')}</span>
      </p>
    </div>
  )
}
