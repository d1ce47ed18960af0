import { describe, expect, it } from 'vitest'
import { loadKinds } from '../../../parts/kinds.ts'
import type { Parameter, Parameters } from '../../parameters/parameter.ts'
import { caught, ValueProblem } from '../../values/value-problem.ts'
import { loaded, wanted } from './loaded.ts'

/** Counts without a limit of their own, by model or kind of part. A larger value takes no more memory or time. */
const costNothing: Readonly<Record<string, readonly string[]>> = {
  agents: ['prefixTokens'],
  autoscaler: ['activation'],
  balancer: ['backups'],
  cache: ['minUses'],
  'circuit-breaker': ['minimumCalls', 'probes'],
  'closed-clients': ['prefixTokens'],
  'health-check': ['passes'],
  'llm-server': ['layers', 'hiddenSize', 'heads', 'kvHeads', 'headSize', 'gpus'],
  'open-clients': ['prefixTokens'],
  'rate-limiter': ['delay', 'minLimit'],
  sessions: ['prefixTokens'],
  'clusters/dispatch': ['tHigh'],
  'clusters/map-reduce': ['replicas'],
  'clusters/slices': ['guarantees'],
  'clusters/work-stealing': ['stealFrom'],
  'coordination/failure-detection': ['misses'],
  'machines/load-sharing': ['threshold'],
  'machines/monitor': ['blockLength'],
  'messaging/consumer-group': ['backlog'],
  'messaging/stream': ['tokenDepth'],
  'network/address-translation': ['ports'],
  'network/tcp-transfer': ['initialWindow'],
  'p2p/anonymity': ['sightings'],
  'p2p/bittorrent': ['randomFirst', 'optimisticRounds', 'minNeighbours'],
  'p2p/onion-routing': ['sightings'],
  'p2p/peer-sampling': ['countedDegree', 'countedWithin'],
  'p2p/search': ['firstRing', 'ringStep', 'check'],
  'p2p/super-peers': ['clusterSize'],
  'protocols/swim': ['spread'],
  'rpc/call': ['argumentWords', 'resultWords'],
  'rpc/retries': ['breakerFailures'],
  'servers/state': ['missedRefreshes'],
  'transactions/orphans': ['step', 'misses'],
}

/** Counts that a check of their model keeps below another count, as a quorum is at most the number of replicas. */
const belowAnother: Readonly<Record<string, readonly string[]>> = {
  'clusters/dispatch': ['tLow'],
  'clusters/harvest-and-yield': ['dead'],
  'clusters/map-reduce': ['killed'],
  'coordination/concurrency': ['reads', 'spread'],
  'coordination/lost-updates': ['changes'],
  'coordination/redundancy': ['needed'],
  'coordination/replicas': ['reads', 'writes'],
  'coordination/stale-reads': ['reads', 'writes'],
  'messaging/publish-subscribe': ['subscribers'],
  'network/availability': ['quorum'],
  'p2p/anonymity': ['corrupt'],
  'p2p/onion-routing': ['corrupt'],
  'protocols/multi-paxos': ['acceptQuorum', 'prepareQuorum'],
  'rpc/retries': ['outageServers'],
}

const limitOf = ({ expects }: Parameter): number => Number(/<= (\d+)/.exec(expects)?.[1] ?? Infinity)

/** Sizes in bytes, and the capacity of a link's queue, are only compared. */
const countsIn = (parameters: Parameters): [string, Parameter][] =>
  Object.entries(parameters).filter(
    ([name, { kind, unit }]) => kind === 'integer' && unit !== 'B' && name !== 'network.queue',
  )

const kinds = wanted === undefined ? [...(await loadKinds())] : []
const models = [...loaded].map(([name, { model }]) => [name, model] as const)
/** A system has the parameters of its kinds of parts. */
const owners = [...kinds, ...models.filter(([, { system }]) => system === undefined)]

describe('the counts of bundled models and parts', () => {
  it.each(owners)('%s has a limit for each count that costs memory or time', (owner, { parameters }) => {
    const open = countsIn(parameters).filter(
      ([, one]) => limitOf(one) === Infinity && !one.expects.includes('unlimited'),
    )
    const exempt = [...(costNothing[owner] ?? []), ...(belowAnother[owner] ?? [])]
    expect(open.map(([name]) => name).sort()).toEqual(exempt.sort())
  })

  it.each([...kinds, ...models])('%s accepts each limit, and states it when it refuses more', (_, { parameters }) => {
    const wrong = countsIn(parameters).filter(([, parameter]) => {
      const limit = Math.min(limitOf(parameter), Number.MAX_SAFE_INTEGER)
      const refusal = caught(ValueProblem, () => parameter.parse(limit + 1))
      const isStated = refusal instanceof ValueProblem && `${refusal.expected} ${refusal.found}`.includes(String(limit))
      return parameter.parse(limit) !== limit || !isStated
    })
    expect(wrong.map(([name]) => name)).toEqual([])
  })

  it('limits the copies of every part of a system', () => {
    const copies = models.flatMap(([, { system, parameters }]) => (system === undefined ? [] : countsIn(parameters)))
    const open = copies.filter(([name, one]) => name.endsWith('.copies') && limitOf(one) === Infinity)
    expect(open.map(([name]) => name)).toEqual([])
  })
})
