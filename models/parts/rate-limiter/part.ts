import { definePart } from '../../systems/parts/part.ts'
import { ofRate, RateLimiter } from './limiter.ts'
import { check, dependsOn, parameters } from './parameters.ts'
import { metrics } from './seen.ts'
import { signs, tellQuota } from './tell-quota.ts'

export { RateLimiter }

export default definePart({
  name: 'rate-limiter',
  title: 'Rejects calls above a given rate',
  parameters,
  added: {
    burstCounts: 'all',
    period: 'by rate',
    wait: 0,
    delay: 0,
    nodelay: false,
    perKey: false,
    discipline: 'fifo',
    shedAbove: 1,
    guaranteed: 0,
    tolerance: 1.5,
    minLimit: 1,
    maxLimit: 'unlimited',
    probeEvery: 60,
    requestsPerMinute: 'unlimited',
    tokensPerMinute: 'unlimited',
    inputTokensPerMinute: 'unlimited',
    outputTokensPerMinute: 'unlimited',
    requestBurst: 60,
    reserves: 'prompt',
    refunds: true,
    countsCached: true,
    countsRefused: false,
    retryAfter: false,
    retryAfterStep: 0.001,
  },
  metrics,
  byClass: {
    parameters: [...ofRate, 'wait', 'shedAbove', 'guaranteed'],
    metrics: ['calls', 'passed', 'refused', 'meanWait'],
  },
  dependsOn,
  looksAt: ({ like, policy, perKey, discipline, ...p }) => ({
    // With nginx, whose limits are always by key, a single key is a single client and no mistake.
    ...(perKey && { key: like === 'nginx' || 'has one limit for all of them' }),
    ...(discipline === 'priority' && { priority: 'admits them in order of arrival' }),
    ...(policy === 'quota' &&
      Math.min(p.tokensPerMinute, p.inputTokensPerMinute, p.outputTokensPerMinute) < Infinity && {
        tokens: 'applies none of its token limits',
      }),
  }),
  signs,
  tellRejections: tellQuota,
  calls: 'required',
  check,
  make: (sim, options) => new RateLimiter(sim, options),
})
