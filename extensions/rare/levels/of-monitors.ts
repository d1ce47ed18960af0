import { Counter, type Monitor, type Quantiles, Resource, type Tally, TimeWeighted } from '../../../engine/index.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { type Built, limit, type Quantity } from './quantity.ts'

/** The number of a copy in the name of its monitor: `web.3.busy`, `machine 3.busy`. */
const copyNumber = /[. ]\d+(?=\.)/

/** A monitor's name as expressions write it: `first station.busy` is `firstStation.busy`. */
export function nameOf(monitor: string): string {
  return monitor
    .replace(/ (\d+)(?=\.)/, '.$1')
    .replaceAll(/[^\p{L}\p{N}_.]+(.?)/gu, (_, next: string) => next.toUpperCase())
    .replace(/^(?=\d)/, '_')
}

const kindOf = (monitor: Monitor): Quantity['kind'] =>
  monitor instanceof TimeWeighted ? 'state' : monitor instanceof Counter ? 'count' : 'observation'

/**
 * The quantities that a rare-event question can read from the monitors of a simulation: each monitor, the sums over
 * copies, and the jobs inside each resource. A group is the monitors whose names differ only in the copy's number.
 */
export function ofMonitors(built: Built): Quantity[] {
  const groups = new Map<string, { readonly monitor: Monitor; readonly isCopy: boolean }>()
  for (const monitor of built.sim.monitors) {
    const pooled = monitor.name.replace(copyNumber, '')
    getOrInsert(groups, pooled, () => ({ monitor, isCopy: false }))
    getOrInsert(groups, monitor.name, () => ({ monitor, isCopy: true }))
  }
  const neverRejected = new Set<Monitor>(
    built.sim.inspectable.flatMap((one) =>
      one instanceof Resource && !one['limits'].present && !one['ownDiscipline'] ? one.rejected : [],
    ),
  )
  return [...groups].flatMap(([group, { monitor, isCopy }]) => {
    if (neverRejected.has(monitor)) return []
    // Jobs share a CPU without a queue, so its busy cores do not count them.
    if (/\.CPU\.(?:queue|wait)$/.test(group) && groups.has(group.replace(/\w+$/, 'periods'))) return []
    const all = group.endsWith('.queue') && monitor instanceof TimeWeighted ? ofQueue(built, group, groups) : []
    const isPooled = !isCopy && monitor.name !== group
    const monitorLevels = ofMonitor(group, kindOf(monitor), isPooled)
    const isHidden = isCopy || all.length > 0 || /\.(?:staffed|baulked|reneged|preempted)$/.test(group)
    return [
      ...all.map((one) => ({ ...one, isHidden: isCopy })),
      { ...monitorLevels, ...(all.length > 0 && { isPopulation: true }), isHidden },
    ]
  })
}

const timeWords = /(?:time|wait|latency|delay|response|time in system|period|firstToken|perToken|tokenGap)$/i

/** What the monitors of resources and parts show, by the last word of their names. */
const usualMonitors: Readonly<Record<string, string>> = {
  busy: 'the number of busy servers at',
  workers: 'the number of servers that do their own work at',
  waiting: 'the number of jobs waiting at',
  ejected: 'the number of servers that are ejected by',
  level: 'the number of items in',
}

function ofMonitor(group: string, kind: Quantity['kind'], isPooled: boolean): Quantity {
  const name = nameOf(group)
  const follow = matching(group, kind)
  if (kind === 'observation') {
    const doc = 'the latest observation of that monitor'
    return { name, doc, kind, ...(timeWords.test(group) && { unit: 's' }), bind: (built) => latest(built, follow) }
  }
  const [, owner, last = ''] = /^(.+)\.(\w+)$/.exec(name) ?? []
  const usual = kind === 'state' && Object.hasOwn(usualMonitors, last) ? usualMonitors[last] : undefined
  const isAvailability = kind === 'state' && (last === 'down' || last === 'up') && owner !== 'faults'
  const doc = isAvailability
    ? `the number of ${owner} that are ${last}`
    : usual === undefined
      ? `the ${kind === 'count' ? 'count' : 'current value'} of that monitor${isPooled ? ', summed over all copies' : ''}`
      : `${usual} ${isPooled ? 'all copies of ' : ''}${owner}`
  // The level of a container may be a number of bytes.
  const isPopulation = isAvailability || (usual !== undefined && last !== 'level')
  return { name, doc, kind, isPopulation, bind: (built) => sum(follow(built)) }
}

/** What is known of whatever has a queue: a resource, a station, a message queue. */
function ofQueue({ sim }: Built, group: string, groups: ReadonlyMap<string, { monitor: Monitor }>): Quantity[] {
  const owner = group.slice(0, -'.queue'.length)
  const name = nameOf(`${owner}.`).slice(0, -1)
  const isPooled = groups.get(group)!.monitor.name !== group
  const at = isPooled ? `all copies of ${name}` : name
  const queues = matching(group, 'state')
  const busy = matching(`${owner}.busy`, 'state')
  const resource = sim.inspectable.find((one): one is Resource => one instanceof Resource && one.name === owner)
  // A preempted job may wait beyond the limit.
  const places = resource?.['preemptive'] === false ? resource['limits']['limit'] : Infinity
  const found: Quantity[] = [
    {
      name: `${name}.waiting`,
      doc: `the number of jobs waiting at ${at}`,
      kind: 'state',
      unit: 'jobs',
      ...limit(places, `the queue of ${name} has ${places} places`),
      bind: (built) => sum(queues(built)),
    },
  ]
  if (isPooled)
    found.push({
      name: `${name}.maxWaiting`,
      doc: `the largest number of jobs waiting at one copy of ${name}`,
      kind: 'state',
      unit: 'jobs',
      bind: (built) => largest(queues(built)),
    })
  if (!groups.has(`${owner}.busy`)) return found
  const room = places + (resource?.['variable'] === false ? resource.capacity : Infinity)
  const inside: Quantity = {
    name: `${name}.inside`,
    doc: `the number of jobs waiting or in service at ${at}`,
    kind: 'state',
    unit: 'jobs',
    ...limit(room, `${name} has room for ${room} jobs`),
    bind(built) {
      const waiting = sum(queues(built))
      const served = sum(busy(built))
      return () => waiting() + served()
    },
  }
  return [inside, ...found]
}

/** Gives the monitors of a group in a simulation: those that a run creates later too, such as of a new copy. */
type Follow = (built: Built, joined?: (monitor: Monitor) => void) => () => readonly Monitor[]

function matching(group: string, kind: Quantity['kind']): Follow {
  const known = new Map<string, boolean>()
  const isOfGroup = (name: string): boolean =>
    getOrInsert(known, name, () => name === group || name.replace(copyNumber, '') === group)
  return ({ sim: { monitors } }, joined) => {
    const members: Monitor[] = []
    let seen = 0
    const update = (): readonly Monitor[] => {
      while (seen < monitors.length) {
        const monitor = monitors[seen++]!
        if (!isOfGroup(monitor.name) || kindOf(monitor) !== kind) continue
        members.push(monitor)
        joined?.(monitor)
      }
      return members
    }
    update()
    return update
  }
}

const valueOf = (monitor: Monitor): number =>
  monitor instanceof TimeWeighted ? monitor.level : (monitor as Counter).count

const sum = (members: () => readonly Monitor[]) => (): number => {
  let total = 0
  for (const monitor of members()) total += valueOf(monitor)
  return total
}

const largest = (members: () => readonly Monitor[]) => (): number => {
  let most = 0
  for (const monitor of members()) most = Math.max(most, valueOf(monitor))
  return most
}

/** A tally does not keep its observations, so they are intercepted. Of several at one instant the largest counts; 0 before the first. */
function latest(built: Built, follow: Follow): () => number {
  let value = 0
  let at = NaN
  const note = (x: number): void => {
    const { now } = built.sim
    value = now === at ? Math.max(value, x) : x
    at = now
  }
  const update = follow(built, (monitor) => {
    const observer = monitor as Tally | Quantiles
    const { record } = observer
    observer.record = (x) => {
      record.call(observer, x)
      note(x)
    }
  })
  return () => (update(), value)
}
