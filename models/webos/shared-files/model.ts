import { defineModel } from '../../definition.ts'
import { goneAfter } from '../../contract/run-length/slow-times.ts'
import { parameterProblem, parameters } from './parameters.ts'
import { shareFiles } from './sharing.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'webos/shared-files',
  title: 'Consistency policies for shared files',
  source: 'Vahdat et al., WebOS: operating system services for wide area applications, HPDC 1998',
  parameters,
  metrics: {
    messages: { unit: '1/s', doc: 'Rate of consistency messages per client and file, including replies.' },
    fetches: { unit: '1', doc: 'Fraction of reads that fetch the file from the server.' },
    stale: { unit: '1', doc: 'Fraction of reads that return a stale version.' },
    readTime: { unit: 's', doc: 'Mean time that a read waits for the network.' },
    kept: { unit: '1', doc: 'Fraction of updates that are not overwritten by a concurrent writer.' },
  },
  theory: formulas,
  laws: {
    slow: (p) => [goneAfter('the time until each client has read a file', p.readRate === 0 ? 0 : 3 / p.readRate)],
  },
  run: { warmUp: 10, horizon: 20, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const { reads, fetches, stale, messages, changes, lost } = shareFiles(sim, p)
    return () => ({
      messages: messages.rate / (p.files * p.clients),
      fetches: fetches.count / reads.count,
      stale: stale.count / reads.count,
      readTime: (2 * p.delay * fetches.count) / reads.count,
      // Those that are overwritten after the end of the warm-up may have been made before it.
      kept: Math.max(0, 1 - lost.count / changes.count),
    })
  },
})
