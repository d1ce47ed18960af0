import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import {
  Bulkhead,
  ClosedClients,
  type Job,
  OpenClients,
  type Outcome,
  type Service,
  Station,
} from '../../parts/index.ts'
import { ClientAccount, Request } from '../../framework/systems/calls/client-account.ts'
import { dependsOn, drawingTime, parameters, type Settings } from './parameters.ts'
import { formulas, queues, slow } from './theory.ts'

export default defineModel({
  name: 'servers/thin-client',
  title: 'Thin clients: many round trips or many bytes',
  source:
    'Lai and Nieh, "On the performance of wide-area thin-client computing", ACM TOCS 24(2), 2006; Jackson, Operations Research 5(4), 1957',
  labels: `quota: Quota per client; faultyRate: Request rate of the faulty client; room: Admission limit`,
  parameters,
  dependsOn,
  implies: { arrivalRate: { load: 'open' } },
  metrics: {
    response: {
      unit: 's',
      success: 'success',
      doc: 'Mean time from requesting a screen update until it is fully displayed.',
    },
    p99Latency: { unit: 's', success: 'success', doc: '99th percentile of the response time.', quantile: 0.99 },
    drawingTime: { unit: 's', doc: 'Mean network time to deliver a screen update.' },
    serverTime: { unit: 's', doc: 'Mean time that an update spends in the application and its back ends.' },
    throughput: { unit: '1/s', best: 'largest', doc: 'Screen updates displayed per second.' },
    success: {
      unit: '1',
      kind: 'success',
      best: 'largest',
      doc: 'Fraction of requested updates that are not rejected.',
    },
    faultyThroughput: {
      unit: '1/s',
      best: 'none',
      doc: 'Requests served per second for a misbehaving client flooding the server.',
    },
    quality: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Video quality: fraction of frames that are displayed.',
    },
  },
  theory: formulas,
  laws: { queues, slow },
  run: { warmUp: 100, horizon: 5100, replications: 10 },
  check(p) {
    const takesTime =
      drawingTime(p) + p.editorTime.mean + p.fileCalls * (p.fileTime.mean + p.blockCalls * p.blockTime.mean)
    if (p.load !== 'closed' || p.think.mean + takesTime > 0) return undefined
    return 'think = 0 and updates take no time: expected at least one of the two to be above 0'
  },
  build(sim, p) {
    const block = new Station(sim, { name: 'block', work: p.blockTime })
    const file = new Station(sim, { name: 'file', work: p.fileTime, ...calling(p.blockCalls, block) })
    const editor = new Station(sim, { name: 'editor', work: p.editorTime, room: p.room, ...calling(p.fileCalls, file) })
    const served = sim.tally('served')
    const drawn = sim.tally('drawn')
    function* update(job: Job): ProcessBody<Outcome> {
      const askedAt = sim.now
      const refusal = yield* editor.call(job)
      if (refusal !== undefined) return refusal
      const servedAt = sim.now
      served.record(servedAt - askedAt)
      yield* sim.delay(drawingTime(p))
      drawn.record(sim.now - servedAt)
      return undefined
    }
    const clients = clientsOf(sim, p, { name: 'updates', inside: 0, call: update })
    const door =
      p.quota === Infinity ? editor : new Bulkhead(sim, { name: 'quota', size: p.quota, wait: 0, calls: editor })
    const faulty =
      p.faultyRate > 0 ? new OpenClients(sim, { name: 'faulty', rate: p.faultyRate, calls: door }) : undefined

    return () => ({
      response: clients.seen.meanLatency,
      p99Latency: clients.seen.p99Latency,
      drawingTime: drawn.mean,
      serverTime: served.mean,
      throughput: clients.seen.throughput,
      success: clients.seen.success,
      faultyThroughput: faulty?.seen.throughput ?? 0,
      quality: 'made' in clients ? 1 / clients.made.mean : undefined,
    })
  },
})

function clientsOf(sim: Simulation, p: Settings, calls: Service) {
  if (p.load === 'video') return startPlayers(sim, p, calls)
  if (p.load === 'open') return new OpenClients(sim, { name: 'clients', rate: p.arrivalRate, calls })
  return new ClosedClients(sim, { name: 'clients', number: p.clients, think: p.think, calls })
}

/** A station calls a service `number` times on average, and serves other jobs meanwhile. */
function calling(number: number, to: Service) {
  const always = { to, times: Math.floor(number) }
  return { holds: false, calls: [always, { to, share: number % 1 }] }
}

/** Video players: once a frame is displayed, each requests the frame due at that time and skips earlier ones. */
function startPlayers(sim: Simulation, { clients, frameRate }: Settings, next: Service) {
  const interval = 1 / frameRate
  const seen = new ClientAccount(sim, 'players')
  /** Frames of the video per displayed frame. */
  const made = sim.tally('frames made')

  function* play(start: number): ProcessBody {
    yield* sim.delay(start)
    for (let number = 0; ; number++) {
      const frame = new Request(number, sim.now, seen)
      seen.begin(frame)
      frame.ended(yield* next.call(frame))
      const took = sim.now - frame.enteredAt
      if (took < interval) yield* sim.delay(interval - took)
      made.record(Math.max(1, took / interval))
    }
  }

  const starts = sim.stream('starts')
  for (let i = 0; i < clients; i++) sim.spawn(play(starts.uniform(0, interval)))
  return { seen, made }
}
