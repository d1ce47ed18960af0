import {
  arrivals,
  type MediumStation,
  SharedMedium,
  type SharedMediumOptions,
  type Simulation,
} from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { frameTime, hasStations, parameterProblem, dependsOn, parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/shared-medium',
  title: 'Access to a shared medium: ALOHA, CSMA, Ethernet and token ring',
  source:
    'Kleinrock and Tobagi, IEEE Transactions on Communications 23(12), 1975; Metcalfe and Boggs, "Ethernet", CACM 19(7), 1976',
  labels: `access: Access protocol; attempts: Offered load`,
  parameters,
  dependsOn,
  metrics: {
    throughput: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of time spent on successful transmissions, S.',
    },
    carried: { unit: 'bit/s', best: 'largest', doc: 'Bits transmitted successfully per second, headers included.' },
    meanWait: { unit: 's', doc: 'Mean time from the arrival of a frame to the start of its successful transmission.' },
    longestWait: {
      unit: 's',
      doc: 'Maximum time from the arrival of a frame to the start of its successful transmission.',
    },
    meanDelay: { unit: 's', doc: 'Mean time from the arrival of a frame to the end of its successful transmission.' },
    collisions: {
      unit: 'collisions',
      best: 'smallest',
      doc: 'Mean number of collisions per frame, delivered or discarded.',
    },
    untilResolved: {
      unit: 'collisions',
      best: 'smallest',
      doc: 'Mean number of collisions until one of several stations with new frames gets through, if access = csma-cd.',
    },
    givenUp: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of frames that CSMA/CD discards after too many collisions.',
    },
    busiestShare: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of delivered frames sent by the station that sends the most.',
    },
  },
  theory: formulas,
  laws: { trials: { givenUp: 'medium.sent' } },
  run: { warmUp: 0.5, horizon: 4.5, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const medium = new SharedMedium(sim, mediumOptions(sim, p))
    const sentBy = sendFrames(sim, p, medium)
    const { sent, collided, givenUp, wait, contention } = medium
    return () => {
      const done = sent.count + givenUp.count
      return {
        throughput: sent.rate * frameTime(p),
        carried: sent.rate * 8 * p.frame,
        meanWait: wait.mean,
        longestWait: wait.max,
        meanDelay: wait.mean + frameTime(p),
        collisions: done === 0 ? undefined : collided.count / done,
        untilResolved: contention.mean,
        givenUp: givenUp.count / done,
        busiestShare: sentBy.reduce((most, frames) => Math.max(most, frames), 0) / wait.count,
      }
    }
  },
})

function mediumOptions(sim: Simulation, p: Settings): SharedMediumOptions {
  const common = { name: 'medium', bandwidth: p.bitRate }
  switch (p.access) {
    case 'aloha':
      return { ...common, access: 'aloha' }
    case 'slotted-aloha':
      return { ...common, access: 'aloha', slotTime: frameTime(p) }
    case 'csma': {
      const { persistence, sensing } = p
      return { ...common, access: 'csma', latency: p.propagation * frameTime(p), persistence, sensing }
    }
    case 'csma-cd': {
      const { slotTime, backoff, attemptLimit } = p
      const stream = sim.stream('back-off')
      return { ...common, access: 'csma-cd', latency: slotTime / 2, backoff, attemptLimit, stream }
    }
    case 'token-ring':
      return { ...common, access: 'token-ring', latency: p.walk, framesPerToken: p.framesPerToken }
  }
}

/** @returns how many frames of each station have got through since the warm-up */
function sendFrames(sim: Simulation, p: Settings, medium: SharedMedium): readonly number[] {
  const rate = p.attempts / frameTime(p)
  if (!hasStations(p)) {
    arrivals(sim, { rate, stream: sim.stream('attempts') }, () => medium.attempt(p.frame))
    return []
  }
  const stations = Array.from({ length: p.stations }, () => medium.join())
  const sentBy = stations.map(() => 0)
  sim.onWarmUpEnd(() => sentBy.fill(0))
  const isBusy = p.attempts === Infinity
  const send = (station: MediumStation): void => {
    station.send(p.frame, (isSent) => {
      if (isSent) sentBy[station.number]!++
      if (isBusy) sim.schedule(0, () => send(station))
    })
  }
  const choices = sim.stream('stations')
  if (isBusy) for (const station of stations) sim.schedule(0, () => send(station))
  else arrivals(sim, { rate, stream: sim.stream('new frames') }, () => send(choices.pick(stations)))
  return sentBy
}
