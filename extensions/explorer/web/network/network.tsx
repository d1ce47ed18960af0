/**
 * The network of a run, on the clock of its stage: the map (`map.tsx`, with `places.ts`), the fields of a node, and
 * the sequence diagram of an operation or of the latest messages (`messages.tsx`, `diagram.tsx`). `follower.ts` holds the
 * reader's choices, and asks a worker for snapshots. `open-network.tsx` loads all this for a study that has a network.
 * The worker's logic is in extensions/explorer/workers/network/.
 * @module
 */
import { useEffect, useState } from 'preact/hooks'
import type { NetworkMap, Snapshot } from '../../workers/network/types.ts'
import { debounceMs } from '../runs/pool.ts'
import { Select } from '../select.tsx'
import type { Setting } from '../setting/setting.ts'
import type { Clock } from '../stage/clock.ts'
import { counted, duration, wholePerCent } from '../words/amounts.ts'
import { type Known, NetworkFollower } from './follower.ts'
import { busy, MapOfNetwork } from './map.tsx'
import { Messages, momentText } from './messages.tsx'
import { Shares } from './shares.tsx'
import './network.css'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

export interface NetworkProps {
  readonly setting: Setting
  readonly clock: Clock
}

export function Network({ setting, clock }: NetworkProps) {
  const { key } = setting
  const [state, setState] = useState<{ key: string; follower: NetworkFollower; known: Known } | undefined>()
  useEffect(() => {
    let follower: NetworkFollower | undefined
    const timer = setTimeout(() => {
      const run = { study: JSON.stringify(setting.study.content), replication: setting.replication ?? 0 }
      follower = new NetworkFollower(run, clock, (known) => {
        // The last setting stays, dimmed, until there is something to show of this one.
        if (known.snapshot ?? known.problem) setState({ key, follower: follower!, known })
      })
    }, debounceMs)
    return () => {
      clearTimeout(timer)
      follower?.close()
    }
  }, [key])
  const { map, snapshot, problem, isBehind = false } = state?.known ?? {}
  if (problem !== undefined || !state || !map || !snapshot)
    return (
      <p class="network quiet" role="status">
        {problem === undefined ? 'Preparing the network …' : `The network cannot be shown. ${problem}`}
      </p>
    )
  const { follower, known } = state
  const isOld = state.key !== key
  const onHost = (host: number | undefined): void => follower.choose({ host })
  return (
    <section class={isOld ? 'network old' : 'network'} aria-label="Network" inert={isOld}>
      <div class={isBehind ? 'beside old' : 'beside'} aria-busy={isBehind} data-time={snapshot.time}>
        <figure>
          <figcaption>
            <strong>Network</strong> <span data-is="traffic">traffic</span>
            <span data-is="busy">over {wholePerCent(busy)} busy</span> <span data-is="failed">failed or cut off</span>
            <span data-is="message">message</span>
          </figcaption>
          <MapOfNetwork {...{ map, snapshot, onHost }} host={known.host} message={known.message} />
          <p class="note">{trafficText(snapshot, map)}</p>
        </figure>
        <div>
          <h3>Busiest now</h3>
          {snapshot.busiest.length === 0 && (
            <p class="note">
              No link with a bandwidth, and no processor of a host, is in use. Servers of a model are not counted here.
            </p>
          )}
          <Shares
            label="Busiest now"
            all={snapshot.busiest.map(({ name, utilisation: share }) => ({
              name,
              share,
              text: share < 0.01 ? `< ${wholePerCent(0.01)}` : wholePerCent(share),
              isHigh: share > busy,
            }))}
          />
          <p class="note wrong">{troubleText(snapshot)}</p>
          <Host {...{ map, snapshot, onHost }} host={known.host} />
        </div>
      </div>
      <Messages {...{ follower, known, clock, snapshot }} />
    </section>
  )
}

/** Says when a snapshot was taken, and what it leaves out. */
function trafficText({ time, since, counts, hosts }: Snapshot, { roles }: NetworkMap): string {
  const all = roles.reduce((sum, { count }) => sum + count, 0)
  const isMeasured = time - since > 1e-9
  return [
    `At ${momentText(time)}.`,
    isMeasured &&
      `Loads are of the last ${duration(toDigits(time - since, 2))}${counts.messages > 0 ? `, with ${counted(counts.messages, 'messages')}` : ''}.`,
    hosts.length < all && `Of ${counted(all, 'hosts')}, only those involved, busy or down are marked.`,
  ]
    .filter(Boolean)
    .join(' ')
}

function troubleText({ counts: { hostsDown, linksDown }, drops }: Snapshot): string {
  const down = [hostsDown > 0 && counted(hostsDown, 'hosts'), linksDown > 0 && counted(linksDown, 'links')]
  const lists = { Down: down.filter(Boolean), Dropped: drops.map(([reason, count]) => `${count} (${reason})`) }
  return Object.entries(lists)
    .flatMap(([name, list]) => (list.length > 0 ? `${name}: ${list.join(', ')}.` : []))
    .join(' ')
}

interface HostProps {
  readonly map: NetworkMap
  readonly snapshot: Snapshot
  readonly host: number | undefined
  readonly onHost: (host: number | undefined) => void
}

/** The choice of a host by its role and number, and the fields of its node. */
function Host({ map: { roles }, snapshot, host, onHost }: HostProps) {
  const firstOf = (role: number): number => roles.slice(0, role).reduce((sum, { count }) => sum + count, 0)
  const role = host === undefined ? -1 : roles.findIndex(({ count }, i) => host < firstOf(i) + count)
  const count = roles[role]?.count ?? 0
  const shown = snapshot.hosts.find((one) => one.host === host)
  const { fields } = snapshot
  return (
    <div class="host">
      <h3>Host</h3>
      <Select aria-label="Host" value={String(role)} onChoose={(one) => onHost(+one < 0 ? undefined : firstOf(+one))}>
        <option value="-1">choose or click one</option>
        {roles.map((one, i) => (
          <option key={one.name} value={i} disabled={one.count === 0}>
            {one.name}
          </option>
        ))}
      </Select>
      {count > 1 && (
        <input
          type="number"
          aria-label="Number of the host"
          min={0}
          max={count - 1}
          value={host! - firstOf(role)}
          onInput={({ currentTarget: { validity, value } }) =>
            void (validity.valid && value !== '' && onHost(firstOf(role) + Number(value)))
          }
        />
      )}
      {shown && snapshot.host === host && (
        <div class="fields-of-node" role="group" aria-label={`Fields of ${shown.name}`} tabIndex={0}>
          {!fields?.length && (
            <p class="note">
              {!shown.isUp
                ? 'It is down.'
                : fields
                  ? 'Its node has no public fields.'
                  : 'Only the nodes of a protocol have fields.'}
            </p>
          )}
          <dl>
            {fields?.map(([name, text]) => (
              <div key={name}>
                <dt>{name}</dt> <dd>{text}</dd>
              </div>
            ))}
          </dl>
        </div>
      )}
    </div>
  )
}
