import { claimsWith } from '../../claim.ts'

const paper = 'Dean and Ghemawat, MapReduce: simplified data processing on large clusters, OSDI 2004'

/** Nothing goes wrong but what a claim says. */
const calm = { startup: 0, workerMtbf: 'unlimited', slowFraction: 0 }
/** A task for each of 200 workers, one in a hundred of which takes five times as long. */
const wave = { ...calm, workers: 200, mapTasks: 200, reduceTasks: 0, taskTime: '1s', slowFraction: 0.01 }
/** Ten workers with a map and a reduce task each, whose steps take a second. */
const small = { workers: 10, mapTasks: 10, reduceTasks: 10, taskTime: '1s', fetchTime: '1s', reduceTime: '1s' }

/**
 * The sort of a terabyte. Fitted: the times of the tasks, to 891 s in all and maps that are done by 200 s (figure 3), and the slowness of the
 * slow ones, to the tail of 300 s. Not fitted: how long it takes without copies, and with workers that are killed.
 */
const sort = { workers: 1746, workerMtbf: 'unlimited', slowFactor: 2.1 }
const sorting = { warmUp: 0, horizon: 10_000, replications: 20 }
const measured = { relative: 0.1, reason: 'a measurement of one run, on machines that this model makes all alike' }

const claim = claimsWith({ run: { warmUp: 0, horizon: 10_000, replications: 3 } })

export default [
  claim('One slow task in a hundred makes a job of 200 tasks take 4.5 times as long.')
    .from('Counting: 1 + (s - 1) (1 - (1 - p)^n)')
    .with({ ...wave, backup: false })
    .run({ warmUp: 0, horizon: 100, replications: 1000 })
    .gives({ makespan: 4.464 }),
  claim('Copies of the tasks that still run when the others are done halve that, for two more tasks.')
    .from('Counting: some task is slow, P1, or slow twice, P2: 1 + (P1 - P2) + (s - 1) P2; n p copies')
    .with(wave)
    .run({ warmUp: 0, horizon: 100, replications: 1500 })
    .precision(0.1)
    .gives({ makespan: 1.925, copies: 2 }),
  claim('The 15 000 maps of the sort take nine waves of 1764 workers.')
    .from(`Sizes: ${paper}, section 5; 15 000 / 1764, rounded up`)
    .with({ ...calm, reduceTasks: 0, taskTime: '1s' })
    .gives({ makespan: 9 }),
  claim('Its 4000 reduce tasks take three waves of 1700 workers.')
    .from(`Sizes: ${paper}, section 5; 4000 / 1700, rounded up`)
    .with({ ...calm, workers: 1700, mapTasks: 1, taskTime: 0, fetchTime: 0, reduceTime: '1s' })
    .gives({ makespan: 3 }),
  claim('A terabyte is sorted in 891 s (fitted).')
    .from(`${paper}, section 5.3`)
    .with(sort)
    .run(sorting)
    .precision(0.1)
    .tolerance({ relative: 0.05, reason: 'fitted but for the rare task that is slow twice' })
    .gives({ makespan: 891 }),
  claim('Without copies of the last tasks the sort takes 1283 s, with 300 s for the last few (fitted).')
    .from(`${paper}, section 5.4`)
    .with({ ...sort, backup: false })
    .run(sorting)
    .tolerance(measured)
    .gives({ makespan: 1283, tail: 300 }),
  claim('When 200 of 1746 workers are killed after some minutes, the sort takes 933 s.')
    .from(`${paper}, section 5.5`)
    .with({ ...sort, killed: 200 })
    .run(sorting)
    .precision(0.1)
    .tolerance(measured)
    .gives({ makespan: 933 }),
  claim('Of jobs with 157 workers and 634 s, 1.2 workers die on average, and in three of ten jobs none.')
    .from(`${paper}, table 1: 1.2 deaths in 157 x 634 s; Poisson law: exp(-1.2)`)
    // Tasks that last longer than is looked at: nothing ends before.
    .with({ startup: 0, workers: 157, mapTasks: 157, reduceTasks: 0, taskTime: '1000h', workerMtbf: '23h' })
    .run({ warmUp: 0, horizon: 634, replications: 2500 })
    .precision(0.12)
    .gives({ deaths: 1.2, undisturbed: 0.301 }),
  claim('Workers that die lose the maps that they have done: all killed after 1.5 s, a job of 2 s takes 3.5 s.')
    .from(`${paper}, section 3.3: maps and reduce tasks begin anew`)
    .with({ ...calm, ...small, killed: 10, killedAt: '1.5s' })
    .gives({ makespan: 3.5, mapsDone: 2.5 }),
  claim('Where each worker has each block, 90 % of the data are fetched, and the result goes to the nine others.')
    .from('Counting: 100 MB x (0.9 + 9)')
    .with({ ...calm, workers: 10, mapTasks: 100, reduceTasks: 20, blockSize: '1MB', replicas: 10, backup: false })
    .gives({ network: 990e6 }),
]
