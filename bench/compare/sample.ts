import { cpuClock } from '../usage.ts'
import { findWorkload } from '../workloads/groups.ts'
import { provenRound } from '../workloads/workload.ts'

// `node --expose-gc sample.js NAME SECONDS`: runs one benchmark for about that much user CPU time and prints the seconds that
// an operation took. It needs nothing but the engine beside it, so the same compiled file runs on any revision of it.

const WARM_UP_ROUNDS = 2
const FEWEST_ROUNDS = 2

const [name = '', seconds = '0.5'] = process.argv.slice(2)
const workload = await findWorkload(name)
const round = provenRound(workload)

for (let i = 0; i < WARM_UP_ROUNDS; i++) round()
globalThis.gc?.()
const clock = cpuClock()
let rounds = 0
for (; clock() < Number(seconds) || rounds < FEWEST_ROUNDS; rounds++) round()
console.log(clock() / (rounds * workload.operations))
