import { arrivals } from '../../../engine/index.ts'
import { amount, count, defineModel, duration, rate } from '../../framework/model/definition.ts'
import { fading } from '../../framework/run-length/slow-times.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'webos/offline-files',
  title: 'Update conflicts in files while a client is offline',
  source: 'Vahdat et al., WebOS: operating system services for wide area applications, HPDC 1998',
  labels: `offline: Time offline; conflicts: Files in conflict; replayed: Files replayed`,
  parameters: {
    files: count(1000, 'files', 'Number of shared files, F.', { max: 1_000_000 }),
    alpha: amount(0, '1', 'Zipf exponent of file popularity; 0: uniform.'),
    offline: duration('8h', 'Length of each period that the client spends offline, t.', { above: 0 }),
    ownUpdates: rate('10/h', 'Rate of file updates by the offline client, u.', { min: 0 }),
    otherUpdates: rate('50/h', 'Total rate of file updates by all other clients, v.', { min: 0 }),
  },
  metrics: {
    conflicts: {
      unit: 'files',
      best: 'smallest',
      doc: 'Mean number of files per offline period that both the offline client and another client changed.',
    },
    replayed: {
      unit: 'files',
      best: 'none',
      doc: 'Mean number of files per offline period that the offline client changed and no other client did, so that they merge without conflict.',
    },
  },
  theory: formulas,
  laws: { slow: (p) => [fading('the offline periods of a client', p.offline / 3, p.offline)] },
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

    /** Reintegrates the client's changes; it then goes offline again. */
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
