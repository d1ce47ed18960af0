import { arrivals } from '../../../engine/index.ts'
import { amount, count, defineModel, duration, rate } from '../../definition.ts'
import { fading } from '../../contract/slow-times.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'webos/offline-files',
  title: 'Files that change on both sides while a client is offline',
  source: 'Vahdat et al., WebOS: operating system services for wide area applications, HPDC 1998',
  parameters: {
    files: count(1000, 'files', 'Files that are shared, F.', { max: 1_000_000 }),
    alpha: amount(0, '1', 'Exponent of the Zipf law of their popularity; 0: all are alike.'),
    offline: duration('8h', 'How long the client is away each time, t.', { above: 0 }),
    ownUpdates: rate('10/h', 'Updates that it makes meanwhile, u.', { min: 0 }),
    otherUpdates: rate('50/h', 'Updates of all others, v.', { min: 0 }),
  },
  metrics: {
    conflicts: { unit: 'files', doc: 'Files, at each return, that both the client and others have changed.' },
    replayed: { unit: 'files', doc: 'Files, at each return, that only the client has changed.' },
  },
  theory: formulas,
  laws: { slow: (p) => [fading('the absences of a client', p.offline / 3, p.offline)] },
  run: { horizon: 3_600_000, replications: 10 },
  build(sim, { files, alpha, offline, ownUpdates, otherUpdates }) {
    const conflicts = sim.tally('conflicts')
    const replayed = sim.tally('replayed')
    const changedBy = (who: string, updates: number): Set<number> => {
      const changed = new Set<number>()
      const choices = sim.stream(`${who}.files`)
      arrivals(sim, { rate: updates, stream: sim.stream(`${who}.updates`) }, () => {
        changed.add(choices.zipf(files, alpha))
      })
      return changed
    }
    const own = changedBy('own', ownUpdates)
    const others = changedBy('others', otherUpdates)

    /** Brings in the changes of the client, who then goes again. */
    const comeBack = (): void => {
      const both = [...own].filter((file) => others.has(file)).length
      conflicts.record(both)
      replayed.record(own.size - both)
      own.clear()
      others.clear()
      sim.schedule(offline, comeBack)
    }
    sim.schedule(offline, comeBack)
    return () => ({ conflicts, replayed })
  },
})
