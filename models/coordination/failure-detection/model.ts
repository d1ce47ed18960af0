import { defineModel } from '../../definition.ts'
import { failures } from '../../contract/run-length/slow-times.ts'
import { sendHeartbeats } from './heartbeats.ts'
import { parameterProblem, dependsOn, parameters } from './parameters.ts'
import { formulas } from './theory.ts'
import { watch } from './watcher.ts'

export default defineModel({
  name: 'coordination/failure-detection',
  title: 'Heartbeat failure detectors: detection time and false alarms',
  source: 'Chen, Toueg and Aguilera, On the quality of service of failure detectors, IEEE Trans. Computers 51(5), 2002',
  parameters,
  dependsOn,
  metrics: {
    detection: { unit: 's', doc: 'Mean time from a crash until the node is suspected.' },
    quickest: { unit: 's', doc: 'Shortest time from a crash until the node is suspected.' },
    slowest: { unit: 's', doc: 'Longest time from a crash until the node is suspected.' },
    unnoticed: { unit: '1', doc: 'Fraction of crashes from which the node recovers before they are detected.' },
    patience: { unit: 's', doc: 'Mean time that the detector waits after a heartbeat before suspecting a crash.' },
    alarms: { unit: '1', doc: 'Number of false alarms per heartbeat received.' },
    falseAlarms: { unit: 'alarms', doc: 'Number of times the node is suspected although it is up.' },
    trusted: { unit: 'heartbeats', doc: 'Number of heartbeats that the node sends while it is not suspected.' },
    untilAlarm: { unit: 'heartbeats', doc: 'Heartbeats sent per false alarm.', ratio: ['trusted', 'falseAlarms'] },
    alarmRate: { unit: '1/s', doc: 'Number of false alarms per second of node uptime.' },
    suspected: { unit: '1', doc: "Fraction of the node's uptime during which it is wrongly suspected." },
  },
  theory: formulas,
  laws: {
    slow: (p) => [
      failures('crashes', { up: p.meanUp, down: p.meanDown }),
      failures('outages of the link', { up: p.linkUp, down: p.linkDown }),
    ],
  },
  run: { warmUp: 0, horizon: 200_000, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const watcher = watch(sim, p)
    const send = sendHeartbeats(sim, p, watcher)
    return () => {
      send()
      return watcher.responses()
    }
  },
})
