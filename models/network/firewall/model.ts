import { arrivals, math, type ProcessBody, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/firewall',
  title: 'A firewall: the cost of its rules, and dropping versus rejecting',
  source: 'RFC 2979 (2000), Behavior of and requirements for Internet firewalls',
  labels: `packets: Packets per second; largestRate: Capacity; watched: Sampled packets`,
  parameters,
  dependsOn: {
    repeats: { action: 'drop' },
    roundTrip: { action: 'reject' },
  },
  metrics: {
    addedDelay: { unit: 's', doc: 'Mean time that a packet spends in the firewall; no value if it is overloaded.' },
    largestRate: { unit: '1/s', best: 'largest', doc: 'Capacity of the firewall in packets per second.' },
    refusedKnows: { unit: 's', doc: 'Mean time until a client learns that its blocked connection attempt has failed.' },
    requests: {
      unit: 'requests',
      best: 'smallest',
      doc: 'Mean number of connection requests that a blocked client sends.',
    },
  },
  theory: formulas,
  run: { warmUp: 130, horizon: 230, replications: 10 },
  build(sim, p) {
    const { work, delay } = filterPackets(sim, p)
    const { until, requests } = refuseConnections(sim, p)
    return () => ({
      addedDelay: work.mean * p.packets < 1 - 1e-9 ? delay.mean : undefined,
      largestRate: 1 / work.mean,
      refusedKnows: until,
      requests,
    })
  },
})

/** Packets wait in one queue while rules are evaluated. */
function filterPackets(sim: Simulation, p: Settings) {
  const work = sim.tally('work')
  const delay = sim.tally('delay')
  const deciding = sim.stream('deciding rules')
  let freeAt = 0
  const watch = () =>
    arrivals(sim, { rate: p.packets, stream: sim.stream('packets'), limit: p.watched }, () => {
      const tried = p.decides === 'last' || p.rules === 0 ? p.rules : deciding.integer(1, p.rules)
      const takes = p.baseTime + tried * p.ruleTime
      // First come, first served: it begins when all before it are done.
      freeAt = Math.max(freeAt, sim.now) + takes
      work.record(takes)
      delay.record(freeAt - sim.now)
    })
  // Only `watched` packets are simulated at a time, so the measurement starts a new sample after the warm-up.
  let current = watch()
  sim.onWarmUpEnd(() => {
    current.stop()
    current = watch()
  })
  // A far-off dummy event keeps the run alive until the warm-up ends, even if there are no refusals.
  sim.schedule(1e9, () => undefined)
  return { work, delay }
}

/** Blocked clients get a rejection, or time out. */
function refuseConnections(sim: Simulation, { refusals, action, roundTrip, repeats }: Settings) {
  const until = sim.tally('until it knows')
  const requests = sim.tally('requests')
  function* client(): ProcessBody {
    const begunAt = sim.now
    const sent = action === 'reject' ? 1 : 1 + repeats
    if (action === 'reject') yield* sim.delay(roundTrip)
    else for (let i = 0; i < sent; i++) yield* sim.delay(math.pow(2, i))
    requests.record(sent)
    until.record(sim.now - begunAt)
  }
  arrivals(sim, { rate: refusals, stream: sim.stream('refusals') }, () => sim.spawn(client()))
  return { until, requests }
}
