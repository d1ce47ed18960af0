import type { Preset, Presets, PresetValue } from '../../systems/parts/presets.ts'
import { roundedQuantity } from '../../contract/values/quantity.ts'
import { type Architecture, derive, llama70b, llamaScout, mistralNemo, qwen7b } from './data-sheets.ts'

/** What data sheets cannot tell: the fixed time of a step and the mean overhead of a request, s, and the overhead's coefficient of variation. */
export interface Fitted {
  readonly stepTime: number
  readonly overhead: number
  readonly cv: number
}

/** The servers of measured.ts. `npm run bench:llm` repeats their fit. */
export const measuredServers = {
  'llama-3.1-70b-4xh100': { model: llama70b, gpus: 4, stepTime: 0.0162, overhead: 0.0072, cv: 0.25 },
  'llama-4-scout-2xh100': { model: llamaScout, gpus: 2, stepTime: 0.008, overhead: 0.0084, cv: 0.19 },
  'mistral-nemo-2xh100': { model: mistralNemo, gpus: 2, stepTime: 0.0058, overhead: 0.0054, cv: 0.16 },
  'qwen-2.5-7b-1xh100': { model: qwen7b, gpus: 1, stepTime: 0.00663, overhead: 0.0081, cv: 0.62 },
} as const

type Server = Fitted & { readonly model: Architecture; readonly gpus: number }

const time = (seconds: number): string => roundedQuantity(seconds, 's')

/** @param origin where the fitted constants come from, as a sentence */
function vllm({ model, gpus, stepTime, overhead, cv }: Server, origin: string): Preset {
  const { tokenTime, contextTime, attentionTime, expertTime, cacheTokens } = derive(model, gpus)
  const perToken: PresetValue = {
    value: time(tokenTime),
    doc: 'From data sheets: two operations per active parameter, and the traffic between GPUs.',
  }
  return {
    product: `vLLM with ${model.name} on ${gpus} H100`,
    version: '2026',
    source: 'https://github.com/inference-sim/inference-sim',
    sets: {
      maxSequences: { value: 128, doc: 'The measured servers ran with max_num_seqs=128.' },
      maxBatchTokens: { value: 2048, doc: 'Most measured servers ran with max_num_batched_tokens=2048.' },
      cacheTokens: { value: cacheTokens, doc: 'From data sheets: what the weights leave of 90 % of the memory.' },
      maxContext: { value: model.maxContext, doc: 'This is max_position_embeddings of the model.' },
      stepTime: { value: time(stepTime), doc: origin },
      decodeTime: perToken,
      prefillTime: perToken,
      contextTime: { value: time(contextTime), doc: 'From data sheets: reading the keys and values of a token.' },
      attentionTime: { value: time(attentionTime), doc: 'From data sheets: the operations of attention.' },
      ...(model.experts && {
        expertTime: { value: time(expertTime), doc: 'From data sheets: reading the weights of all routed experts.' },
        expertShare: { value: model.experts.share, doc: 'This is num_experts_per_tok over num_local_experts.' },
      }),
      overhead: { value: `lognormal(${time(overhead)}, ${cv})`, doc: origin },
      tokenizeTime: { value: '2us', doc: 'A round figure: a core tokenizes 500,000 tokens per second.' },
    },
    options: {
      '--no-enable-prefix-caching': 'prefixCaching: false',
      '--no-async-scheduling': 'asyncScheduling: false',
    },
    omits:
      'Speculative decoding and the offloading of the KV cache. Nearly all measured prompts were cached, so the time of a prefill is not fitted. To match a load test that repeats its prompts, give the clients prefixTokens; otherwise expect errors of 30 % and more.',
  }
}

/** The same server on another number of GPUs: only the reading of the weights in its fixed time changes. */
function onGpus(server: Server, gpus: number): Server {
  const change = derive(server.model, gpus).weightTime - derive(server.model, server.gpus).weightTime
  return { ...server, gpus, stepTime: server.stepTime + change }
}

/** A hosted API, the measured servers, and one that is scaled from them. */
export const presets: Presets = {
  hosted: {
    product: 'A hosted LLM API',
    version: 'round figures',
    source: 'https://developers.openai.com/api/docs/guides/latency-optimization',
    sets: {
      maxSequences: { value: 'unlimited', doc: 'The requests of one customer do not fill a provider.' },
      maxBatchTokens: { value: 'unlimited', doc: 'The requests of one customer do not fill a step.' },
      separatePrefill: { value: true, doc: 'A long prompt delays no other request.' },
      stepTime: { value: '20ms', doc: 'A round figure: an answer is generated at 50 tokens per second.' },
      decodeTime: { value: '0s', doc: 'The speed does not depend on the load.' },
      prefillTime: { value: '0.03ms', doc: 'A round figure: 10,000 uncached prompt tokens take 0.3 s.' },
      overhead: { value: '400ms', doc: 'A round figure for the network and the queues of the provider.' },
    },
    options: { '100 tokens per second': 'stepTime: 10ms', 'a first token after about 1 s': 'overhead: 1s' },
    omits: 'The speeds are not measured. Those of real APIs differ by model and change with the hour of the day.',
  },
  ...Object.fromEntries(
    Object.entries(measuredServers).map(([name, server]) => [name, vllm(server, 'Fitted to two measured points.')]),
  ),
  'llama-3.1-70b-8xh100': vllm(
    onGpus(measuredServers['llama-3.1-70b-4xh100'], 8),
    'Not measured: it follows from the fit for 4 GPUs.',
  ),
}
