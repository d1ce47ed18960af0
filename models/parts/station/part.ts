import type { Law } from '../../../engine/index.ts'
import type { Flow } from '../../framework/model/load.ts'
import { definePart, type PartKind } from '../../framework/systems/parts/part.ts'
import { metrics, metricsByClass } from './seen.ts'
import {
  check,
  controlsAdmission,
  grows,
  mostServers,
  parameters,
  roomOf,
  type Settings,
  traitsOfAdmission,
  traitsOfDiscipline,
} from './parameters.ts'
import { EndpointStation, type EndpointStationOptions } from './endpoint-station.ts'
import {
  cpuDependsOn,
  cpuMetrics,
  cpuParameters,
  cpuSigns,
  declareEndpoints,
  extensionProblem,
  statesExtension,
} from './extension.ts'
import { admissionFlow, copyLimits, serviceTimes } from './endpoint-flow.ts'
import { rejectionParameters, rejectionProblem } from './rejections.ts'
import { Station } from './station.ts'
import { sizeMetrics, sizeParameters } from './sizes.ts'

export { Station }

function flow(p: Settings, times: Flow = { work: p.work.mean + p.workPerItem + preemptionTime(p) }): Flow {
  const canFill = roomOf(p) < Infinity
  const stationTimes = { ...times, holds: p.holds && !p.blocks, ...admissionFlow(p.admission) }
  // Callers that do their own work neither wait nor fail, however many they are.
  if (canFill && p.whenFull === 'caller-runs') return stationTimes
  return {
    ...stationTimes,
    places: mostServers(p),
    room: p.room,
    isLimited: canFill || controlsAdmission(p.admission),
    ...(p.queueLimit < Infinity && { queueLimit: p.queueLimit }),
    ...(grows(p)
      ? { sizedBy: 'maxServers', growsFrom: 'servers' }
      : p.maxServers > 0 && { boundedBy: { maxServers: p.maxServers } }),
  }
}

function looksAt({ discipline, whenFull, admission }: Settings): ReturnType<typeof traitsOfDiscipline> {
  const whenShed = whenFull === 'drop-lowest-priority' && { priority: 'rejects new jobs when it is full' }
  return { ...whenShed, ...traitsOfDiscipline(discipline), ...traitsOfAdmission(admission) }
}

/** In a long queue under round robin, a job is preempted after each quantum but its last: at least this much is lost, s. */
function preemptionTime(p: Settings): number {
  const { discipline, work, quantum, preemptionCost } = p
  const takesTurns = discipline === 'round-robin' && preemptionCost > 0 && roomOf(p) === Infinity
  return takesTurns ? preemptionCost * Math.max(0, work.mean / quantum - 1) : 0
}

const isRanked = { discipline: ['lifo', 'priority', 'shortest-first', 'srpt', 'least-attained', 'earliest-deadline'] }

const canReject = [{ queueLimit: { not: 'unlimited' } }, { room: { not: 'unlimited' } }, { admission: { not: 'all' } }]

const plain = definePart({
  name: 'station',
  title: 'Servers with a queue, such as a web server, a database or a disk',
  parameters,
  metrics,
  byClass: { parameters: ['work', 'workPerItem', 'room', 'queueLimit', 'dueAfter'], metrics: metricsByClass },
  dependsOn: {
    holds: { blocks: false },
    maxServers: { queueLimit: { not: 'unlimited' } },
    preempts: isRanked,
    quantum: [isRanked, { discipline: 'round-robin' }],
    preemptionCost: [{ preempts: true }, { quantum: { not: 'unlimited' } }],
    dueAfter: { discipline: 'earliest-deadline' },
    keepAlive: { maxServers: { not: 0 } },
    whenFull: [{ queueLimit: { not: 'unlimited' } }, { room: { not: 'unlimited' } }],
  },
  looksAt,
  failsAlone: (p) => roomOf(p) === Infinity && p.crowding === 0 && !controlsAdmission(p.admission),
  signs: { utilisation: { above: 0.98, says: 'all servers are busy' } },
  places: 'servers',
  flow: (p) => flow(p),
  checkOnNetwork: ({ blocks }) =>
    blocks
      ? 'blocks is true: expected false on a network, over which a station cannot see whether the next has room.'
      : undefined,
  isServer: true,
  losesNoJob: () => true,
  formulas: {
    covers: [
      'servers',
      'work',
      'room',
      'discipline',
      'holds',
      'workPerItem',
      'queueLimit',
      'maxServers',
      'whenFull',
      'keepAlive',
      'dueAfter',
      'preemptionCost',
      // A station has this key only if it states it.
      'sizeBins' as never,
    ],
    role(p) {
      const { servers, holds, discipline } = p
      const room = Math.min(p.room, servers + p.queueLimit)
      if (grows(p)) return 'its pool grows'
      if (room < Infinity && p.whenFull !== 'reject') return 'the formulas hold only with whenFull: reject'
      return { work: [p.work, p.workPerItem], pool: { servers, room, holds, discipline } }
    },
    metrics: {
      utilisation: 'utilisation',
      meanWait: 'meanWait',
      queueLength: 'queueLength',
      working: 'working',
      busiest: 'busiest',
      poolSize: 'poolSize',
      meanTime: 'meanTime',
      calls: 'calls',
      failed: 'failed',
    },
  },
  calls: 'optional',
  suffers: ['slow', 'pause'],
  check,
  make: (sim, options) => new Station(sim, options),
})

/** A station has the parameters and metrics of `extension.ts`, `sizes.ts` or `rejections.ts` only if it states one of their keys. */
export default {
  ...plain,
  parameters: { ...parameters, ...cpuParameters, ...sizeParameters, ...rejectionParameters },
  metrics: { ...metrics, ...cpuMetrics, ...sizeMetrics },
  declare(given): Partial<PartKind> {
    const isExtended = statesExtension(given)
    const hasSizes = given['sizeBins'] !== undefined
    const isCostly = [given, ...Object.values(given.only ?? {})].some((keys) => keys['rejectWork'] !== undefined)
    const stated = {
      parameters: {
        ...parameters,
        ...(isExtended && cpuParameters),
        ...(hasSizes && sizeParameters),
        ...(isCostly && rejectionParameters),
      },
      metrics: { ...metrics, ...(isExtended && cpuMetrics), ...(hasSizes && sizeMetrics) },
    }
    const checkCost: PartKind['check'] = (p, called) =>
      ((p['rejectWork'] as Law | undefined)?.mean ? rejectionProblem(p as Settings, isExtended) : undefined) ??
      check(p as Settings, called)
    if (!isExtended)
      return isCostly
        ? { ...stated, check: checkCost, dependsOn: { ...plain.dependsOn, rejectWork: canReject } }
        : stated
    return {
      ...declareEndpoints(given, stated),
      dependsOn: { ...plain.dependsOn, ...cpuDependsOn },
      signs: cpuSigns,
      failsAlone: () => false,
      check: (p, called) => extensionProblem(p as Settings) ?? checkCost(p, called),
      flow(p) {
        const stationFlow = flow(p as Settings, serviceTimes(p))
        if (stationFlow.places === undefined || (p['cpu'] === Infinity && p['cores'] === Infinity)) return stationFlow
        const { growsFrom: _, sizedBy = 'servers', ...others } = stationFlow
        return { ...others, ...copyLimits(p, sizedBy) }
      },
      make: (sim, options) => new EndpointStation(sim, options as EndpointStationOptions) as never,
    }
  },
} as PartKind<
  typeof parameters & typeof cpuParameters & typeof sizeParameters & typeof rejectionParameters,
  typeof metrics
>
