import { defineModel } from '../../definition.ts'
import { dependsOn, parameters } from './parameters.ts'
import { startProgram } from './programs.ts'
import { costsOf, formulas } from './theory.ts'

export default defineModel({
  name: 'threads/thread-mapping',
  title: 'Mapping user threads to kernel threads and cores',
  source: 'Anderson, Bershad, Lazowska, Levy, Scheduler activations, TOCS 10(1), 1992',
  parameters,
  dependsOn,
  metrics: {
    throughput: { unit: '1/s', doc: 'Steps (a CPU burst plus a blocking call) completed per second, X.' },
    meanCycle: {
      unit: 's',
      doc: 'Mean duration of one cycle of the workload: one request of a thread, the time between two barriers, or one fork-join round.',
    },
    efficiency: { unit: '1', doc: 'Fraction of total core time spent on useful work, excluding overheads.' },
    coreUtilisation: { unit: '1', doc: 'Time-average fraction of busy cores, including overheads.' },
    wastedCores: {
      unit: 'cores',
      doc: 'Time-average number of idle cores that ready user threads could use if they had kernel threads.',
    },
    switchOverhead: { unit: '1', doc: 'Fraction of total core time spent switching between kernel threads.' },
  },
  theory: formulas,
  run: { warmUp: 2, horizon: 42, replications: 10 },
  check: (p) => {
    const creates = p.workload === 'fork-join' && costsOf(p).creation > 0
    const takesTime = p.cpu.mean + p.blocking.mean > 0 || creates
    return takesTime ? undefined : 'cpu and blocking are both 0: a step must take some time.'
  },
  build(sim, p) {
    const { steps, useful, cycle, cores, wasted } = startProgram(sim, p)
    return () => ({
      throughput: steps,
      meanCycle: cycle,
      efficiency: useful.rate / p.cores,
      coreUtilisation: cores.busy.mean / p.cores,
      wastedCores: wasted,
      switchOverhead: cores.switching.rate / p.cores,
    })
  },
})
