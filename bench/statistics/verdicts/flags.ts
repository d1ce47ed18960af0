/** How often the runs of queues are flagged, when they are written without `laws` and closed forms. */
import { mayBeBiased } from '../../../analysis/flags.ts'
import { arrivals, Resource, Simulation } from '../../../engine/index.ts'
import { sweep } from '../../../experiments/api/index.ts'
import { amount, boolean, count, defineModel } from '../../../models/framework/model/definition.ts'

/** Independent queues with one server each, and a mean service time of 1 s. */
const plainQueues = defineModel({
  name: 'bench/plain-queues',
  title: 'Queues that declare nothing',
  source: 'M/M/1 and M/D/1',
  parameters: {
    load: amount(0.5, '1', 'Offered load of each queue.'),
    queues: count(1, 'queues', 'Number of queues.'),
    constant: boolean({ default: false, doc: 'Whether service times are constant.' }),
  },
  metrics: { meanTime: { unit: 's', doc: 'Mean response time.' } },
  run: { warmUp: 100, horizon: 1100, replications: 10 },
  build(sim, p) {
    const queues = Array.from({ length: p.queues }, (_, i) => new Resource(sim, { name: `queue ${i}`, capacity: 1 }))
    const stream = sim.stream('jobs')
    const times = sim.tally('time')
    arrivals(sim, { rate: p.load * p.queues, stream }, () => {
      const since = sim.now
      const work = p.constant ? 1 : stream.exponential(1)
      stream.pick(queues).request((lease) =>
        sim.schedule(work, () => {
          times.record(sim.now - since)
          lease.release()
        }),
      )
    })
    return () => ({ meanTime: times.mean })
  },
})

/** The range of loads of each kind of case, and the shares of the cases that may be flagged. */
const kinds = [
  { name: 'overloaded', loads: [1, 1.06], flagged: [0.9, 1] },
  { name: 'under half the truth', loads: [0.98, 0.999], flagged: [0.9, 1] },
  { name: 'settled', loads: [0.1, 0.9], flagged: [0, 0.05] },
] as const

/** Whether a random case is flagged; undefined if it turns out not to be of its kind. */
async function isFlagged(
  { name, loads }: (typeof kinds)[number],
  queues: number,
  seed: string,
): Promise<boolean | undefined> {
  const random = new Simulation({ seed }).stream('case')
  const load = random.uniform(loads[0], loads[1])
  const constant = random.bernoulli(0.5)
  const horizon = random.pick(queues === 1 ? [1000, 3000, 10_000] : [100, 200])
  const run = { warmUp: horizon * random.pick([0.05, 0.1, 0.25]), horizon, replications: random.pick([5, 10]), seed }
  // A queue has settled after two relaxation times, and all of them together should be measured for 20.
  const relaxation = ((constant ? 2 : 4) * load) / (1 - load) ** 2
  if (name === 'settled' && (run.warmUp < 2 * relaxation || queues * horizon < 20 * relaxation)) return undefined
  const { summary } = await sweep({ model: plainQueues, title: name, fix: { load, queues, constant }, run })
  const { estimate, flags } = summary[0]!
  // Pollaczek-Khinchine.
  const truth = 1 + ((constant ? 0.5 : 1) * load) / (1 - load)
  return name === 'under half the truth' && estimate >= truth / 2 ? undefined : mayBeBiased(flags)
}

/** @param cases of each kind with one queue; a thousand queues get a tenth as many */
export async function flagRates(cases: number, seed: string): Promise<{ table: string; isMet: boolean }> {
  const rows = ['| runs | queues | cases | flagged |', '|---|---|---|---|']
  let isMet = true
  for (const kind of kinds)
    for (const queues of [1, 1000]) {
      const found: boolean[] = []
      for (let i = 0; found.length < (queues === 1 ? cases : cases / 10); i++) {
        const one = await isFlagged(kind, queues, `${seed}/${kind.name}/${i}`)
        if (one !== undefined) found.push(one)
      }
      const { length } = found.filter(Boolean)
      rows.push(`| ${kind.name} | ${queues} | ${found.length} | ${length} |`)
      isMet &&= length >= kind.flagged[0] * found.length && length <= kind.flagged[1] * found.length
    }
  return { table: rows.join('\n'), isMet }
}
