import { math } from '../../../engine/index.ts'
import { claimsWith } from '../../claim.ts'

const lamport = 'Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 21(7), 1978'

const claim = claimsWith({ source: lamport, run: { warmUp: 0, horizon: 300, replications: 10 } })

export default [
  claim('Of two clocks 20 ms apart, with delays of 20 ms, 32 % of all messages seem to arrive before they were sent.')
    .from('Exponential law: half of the messages, with probability 1 - exp(-s / m)')
    .with({ machines: 2, offset: '10ms', messageDelay: 'exponential(20ms)' })
    .run({ warmUp: 0, horizon: 5000, replications: 10 })
    .gives({ early: (1 - math.exp(-1)) / 2 }),
  claim('Machines that never hear of one another have nothing in common but what happens on each.')
    .from('Arithmetic: two events are on different ones of ten machines in nine cases of ten')
    .with({ machines: 10, sending: 0 })
    .run({ warmUp: 0, horizon: 500, replications: 10 })
    .gives({ concurrent: 0.9 }),
  claim('The more messages machines send, the fewer events cannot have influenced one another.').order({
    concurrent: { falls: [{ sending: 0.1 }, { sending: 0.5 }, { sending: 1 }] },
  }),
  claim('The sooner events follow one another, the more often clocks have an effect before its cause.')
    .from('Clocks that are up to s apart can only mislead about events that are less than s apart')
    .with({ offset: '50ms' })
    .order({ wrongOrder: { rises: [{ eventRate: 0.2 }, { eventRate: 2 }, { eventRate: 20 }] } }),
  claim('Numbers of Lamport never have an effect before its cause, as clocks do.')
    .with({ offset: '50ms' })
    .order({ wrongOrder: { with: { stamps: 'lamport' }, is: 'less', than: { stamps: 'physical' } } }),
  claim('Only vector clocks tell whether one event can have influenced another; Lamport clocks order most others too.')
    .from('Mattern, Virtual time and global states of distributed systems, 1989')
    .order({ falseOrder: { falls: [{ stamps: 'physical' }, { stamps: 'lamport' }, { stamps: 'vector' }] } }),
]
