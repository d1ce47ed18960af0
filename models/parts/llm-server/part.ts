import { definePart } from '../../framework/systems/parts/part.ts'
import { flow } from './capacity.ts'
import { check, parameters, settingsOf } from './parameters.ts'
import { requestMetrics } from './request-seen.ts'
import { metrics } from './seen.ts'
import { LlmServer } from './server.ts'
import { roundedPercent } from '../../framework/values/numbers.ts'

export { LlmServer }

export default definePart({
  name: 'llm-server',
  title: 'A server for a large language model (LLM), with continuous batching',
  caution:
    'Every prompt is new unless the clients state prefixTokens.\nTo compare with a load test that repeats its prompts, set that to the repeated length, or expect errors of 30 % and more.',
  parameters,
  check,
  metrics,
  byClass: { metrics: Object.keys(requestMetrics) as (keyof typeof requestMetrics)[] },
  dependsOn: { chunkedPrefill: { separatePrefill: false }, asyncScheduling: { separatePrefill: false } },
  looksAt: ({ discipline }) => (discipline === 'priority' ? { priority: 'admits them in order of arrival' } : {}),
  signs: {
    utilisation: { above: 0.98, says: 'the batch is full' },
    preemptions: { above: 0, says: 'the KV cache is full, and requests are preempted' },
  },
  tellRejections(name, given, of) {
    if (!(of('tooLong') > of('failed') / 2)) return undefined
    const p = settingsOf(given)
    const limit = p.maxContext <= p.cacheTokens ? 'maxContext' : 'cacheTokens'
    return `${name} fails ${roundedPercent(of('tooLong'))} of its requests, because prompt and answer do not fit into ${p[limit]} tokens. Raise ${name}.${limit}, or shorten the requests.`
  },
  places: 'copies',
  flow: (p, asked) => flow(settingsOf(p), asked),
  isServer: true,
  formulas: 'the speed of an LLM server depends on its batch',
  calls: 'nobody',
  suffers: ['slow'],
  make: (sim, options) => new LlmServer(sim, options),
})
