import { useState } from 'preact/hooks'
import type { MessageShown, OperationShown, Snapshot, Survey } from '../../workers/network/types.ts'
import { Select } from '../select.tsx'
import type { Clock } from '../stage/clock.ts'
import { counted, duration, inFull, perCent, quantity, timeText } from '../words/amounts.ts'
import { Diagram } from './diagram.tsx'
import type { Known, Move, NetworkFollower } from './follower.ts'
import { Shares } from './shares.tsx'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** A time in a run, to the microsecond. */
export const momentText = (time: number): string => `${Number(time.toFixed(6))}\u00A0s`

const moves: Readonly<Record<Move, readonly [label: string, deadEnd: string]>> = {
  previous: ['Previous message', 'No earlier message is known.'],
  next: ['Next message', 'There is no later message.'],
  cause: ['Its cause', 'No message has caused it: it comes from a timer, an arrival or the start.'],
}

const kinds: Readonly<Record<OperationShown['kind'], string>> = {
  open: 'Unfinished',
  failed: 'Failed',
  slow: 'Slow',
  typical: 'Typical',
}

interface MessagesProps {
  readonly follower: NetworkFollower
  readonly known: Known
  readonly snapshot: Snapshot
  readonly clock: Clock
}

/** The choice of an operation, its diagram and where its time went, and the steps from message to message. */
export function Messages({ follower, known, snapshot, clock }: MessagesProps) {
  const { survey, message, deadEnd } = known
  const { sequence, messages, shares, operation } = snapshot.diagram
  if (survey?.isDone && survey.messages === 0)
    return <p class="note">This model sends no single messages, so it has no sequence diagram.</p>
  const group = survey?.operations.find(({ listed }) => listed.some(({ id }) => id === operation))
  const shown = group?.listed.find(({ id }) => id === operation)
  const host = snapshot.hosts.find((one) => one.host === snapshot.host)
  const name = shown
    ? `${kinds[shown.kind]} operation “${group!.name}”`
    : `Latest messages${host ? ` of ${host.name}` : ''}`
  const latency = shown ? shown.end - shown.start : 0
  return (
    <>
      {survey && <Operations {...{ survey, follower }} chosen={known.operation} />}
      <div class="steps" role="group" aria-label="Steps">
        {Object.entries(moves).map(([move, [label]]) => (
          <button
            key={move}
            type="button"
            disabled={move === 'cause' && !message}
            onClick={() => follower.move(move as Move)}
          >
            {label}
          </button>
        ))}
        <p role="status">
          {message ? messageText(message) : 'Step to a message, or click its arrow.'}{' '}
          <strong>
            {deadEnd && (shown && deadEnd !== 'cause' ? 'This operation has no more messages.' : moves[deadEnd][1])}
          </strong>
        </p>
      </div>
      <div class="beside">
        <figure>
          <figcaption>
            <strong>{name}</strong> {messages.length > 0 && <span>time since {momentText(sequence.from)}</span>}
          </figcaption>
          {sequence.until > sequence.from && sequence.lanes.length > 0 ? (
            <Diagram
              {...{ name, sequence, clock }}
              height={shown ? undefined : 360}
              chosen={message?.id}
              onChoose={(id) => {
                const one = messages.find((other) => other.id === id)
                if (one !== undefined) follower.choose({ message: one })
              }}
            />
          ) : (
            <p class="note">
              {shown || messages.length > 0
                ? 'No time passes, so there is nothing to draw.'
                : 'There are none at this time.'}
            </p>
          )}
          {sequence.leftOut > 0 && (
            <p class="note">The diagram has no room for {counted(sequence.leftOut, 'messages')}.</p>
          )}
        </figure>
        <div>
          {shown && shares && shares.length > 0 && (
            <>
              <h3>Where its {duration(latency)} went</h3>
              <Shares
                label="Where its time went"
                all={shares.map(({ name: where, time }) => ({
                  name: where,
                  share: time / latency,
                  text: duration(toDigits(time, 3)),
                }))}
              />
            </>
          )}
          {survey && survey.timeOuts.length > 0 && <TimeOuts all={survey.timeOuts} />}
        </div>
      </div>
    </>
  )
}

function messageText({ name, sender, receiver, sent, ended, bytes, fate }: MessageShown): string {
  const end = fate === 'delivered' ? 'arrived' : `dropped (${fate})`
  const size = bytes > 0 ? `, ${quantity(bytes, 'B')}` : ''
  return `“${name}” from ${sender} to ${receiver}${size}: ${end} at ${momentText(ended)}, after ${duration(ended - sent)}.`
}

interface OperationsProps {
  readonly survey: Survey
  readonly follower: NetworkFollower
  readonly chosen: number | undefined
}

/** The operations of one name that are worth a look. Choosing one takes the clock to its start. */
function Operations({ survey: { operations, isDone, time }, follower, chosen }: OperationsProps) {
  const [wanted, setWanted] = useState('')
  const group = operations.find(({ name }) => name === wanted) ?? operations[0]
  if (!isDone) return <p class="note operations">Looking for slow and failed operations … {momentText(time)}</p>
  if (group === undefined) return <div class="operations" />
  const { name, ended, failed, listed } = group
  const choose = (one: OperationShown | undefined): void => follower.choose({ operation: one?.id }, one?.start)
  const chooseName = (next: string): void => {
    setWanted(next)
    choose(operations.find((one) => one.name === next)!.listed[0])
  }
  return (
    <div class="operations" role="group" aria-label="Operations">
      <p>
        <strong>Operations</strong>{' '}
        {operations.length === 1 ? (
          `“${name}”:`
        ) : (
          <Select
            aria-label="Name of the operations"
            value={name}
            among={operations.map((one) => one.name)}
            onChoose={chooseName}
          />
        )}{' '}
        {inFull(ended)} have ended after the warm-up, and{' '}
        {failed === 0 ? 'none' : `${inFull(failed)} (${perCent(failed / ended)})`} failed.
      </p>
      {listed.map((one) => (
        <button
          key={one.id}
          type="button"
          class={`chip ${one.kind}`}
          aria-pressed={one.id === chosen}
          onClick={() => choose(one)}
        >
          <strong>
            {kinds[one.kind]}: {duration(one.end - one.start)}
          </strong>{' '}
          at {timeText(one.start, time)}
        </button>
      ))}
      <button type="button" class="chip" aria-pressed={chosen === undefined} onClick={() => choose(undefined)}>
        <strong>Latest messages</strong> at the play head
      </button>
    </div>
  )
}

/** Whether the calls that have timed out were answered after all. */
function TimeOuts({ all }: { readonly all: Survey['timeOuts'] }) {
  return (
    <>
      <h3>Time-outs in this run</h3>
      {all
        .toSorted((a, b) => b.count - a.count)
        .map(({ name, count, late, allowed, needed }) => (
          <p key={name} class="time-outs">
            “{name}”: {counted(count, 'calls')} timed out.{' '}
            {late === 0
              ? 'None got its reply later.'
              : `${inFull(late)} got the reply later, after ${duration(needed)} on average; the time-out was ${duration(allowed)}.`}
          </p>
        ))}
    </>
  )
}
