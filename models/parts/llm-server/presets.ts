import type { Preset, Presets } from '../../framework/systems/parts/presets.ts'
import { roundedQuantity } from '../../framework/values/quantity.ts'
import { type DataSheet, derive, type Derived, derivedNames, ruleOfThumb } from './data-sheet.ts'

/** What data sheets cannot tell: the fixed time of a step and the mean overhead of a request, s, and the overhead's coefficient of variation. */
export interface Fitted {
  readonly stepTime: number
  readonly overhead: number
  readonly cv: number
}

interface Server extends Fitted {
  readonly model: string
  readonly maxContext: number
  readonly sheet: DataSheet
}

/** @source NVIDIA's figures for the H100 SXM, as listed at https://glennklockwood.com/garden/processors/h100 */
const h100 = { gpuMemory: 80 * 1024 * 1024 * 1024, gpuBandwidth: 8 * 3.35e12, gpuTeraflops: 989, gpuLink: 8 * 450e9 }
const usual = { ...h100, bytesPerWeight: 2, kvHeads: 8, headSize: 128 }

/** The servers of measured.ts, with the sizes in the config.json of their models. `npm run bench -- llm` repeats their fit. */
export const measuredServers = {
  'llama-3.1-70b-4xh100': {
    model: 'Llama 3.1 70B',
    maxContext: 131_072,
    sheet: { ...usual, gpus: 4, parameters: 70.6e9, layers: 80, hiddenSize: 8192, heads: 64 },
    stepTime: 0.0162,
    overhead: 0.0072,
    cv: 0.25,
  },
  'llama-4-scout-2xh100': {
    model: 'Llama 4 Scout in FP8',
    maxContext: 10_485_760,
    sheet: {
      ...usual,
      gpus: 2,
      parameters: 109e9,
      // A token skips 15 of the 16 experts of each layer, and each expert has three matrices.
      activeParameters: 109e9 - 48 * 15 * 3 * 5120 * 8192,
      expertShare: 1 / 16,
      bytesPerWeight: 1,
      fp8: true,
      layers: 48,
      hiddenSize: 5120,
      heads: 40,
    },
    stepTime: 0.008,
    overhead: 0.0084,
    cv: 0.19,
  },
  'mistral-nemo-2xh100': {
    model: 'Mistral NeMo 12B',
    maxContext: 131_072,
    sheet: { ...usual, gpus: 2, parameters: 12.2e9, layers: 40, hiddenSize: 5120, heads: 32 },
    stepTime: 0.0058,
    overhead: 0.0054,
    cv: 0.16,
  },
  'qwen-2.5-7b-1xh100': {
    model: 'Qwen2.5 7B',
    maxContext: 32_768,
    sheet: { ...usual, gpus: 1, parameters: 7.6e9, layers: 28, hiddenSize: 3584, heads: 28, kvHeads: 4 },
    stepTime: 0.00663,
    overhead: 0.0081,
    cv: 0.62,
  },
} satisfies Record<string, Server>

const time = (seconds: number): string => roundedQuantity(seconds, 's')

/** The value of a parameter that follows from the data sheet. */
export const derivedWord = 'derived'

const vllmSource = 'https://github.com/vllm-project/vllm/blob/main/vllm/engine/arg_utils.py'
const perToken = 'From data sheets: two operations per active parameter, and the traffic between GPUs.'

const origins: Readonly<Record<keyof Derived, { doc: string; source?: string }>> = {
  maxSequences: {
    doc: 'max_num_seqs is 1024 on GPUs with 70 GiB or more, except the A100, and else 256.',
    source: vllmSource,
  },
  maxBatchTokens: {
    doc: 'max_num_batched_tokens of vllm serve is 8192 on those GPUs, and else 2048.',
    source: vllmSource,
  },
  cacheTokens: { doc: 'From data sheets: what the weights leave of 92 % of the memory (gpu_memory_utilization).' },
  stepTime: { doc: 'From data sheets: reading the weights, and 50 us a layer as a rule of thumb.' },
  decodeTime: { doc: perToken },
  prefillTime: { doc: perToken },
  contextTime: { doc: 'From data sheets: reading the keys and values of a token.' },
  attentionTime: { doc: 'From data sheets: the operations of attention.' },
  expertTime: { doc: 'From data sheets: reading the weights of all routed experts.' },
}

const vllm: Preset = {
  product: 'vLLM with your data sheet, or else Llama 3.1 70B on 4 H100',
  transport: 'tcp',
  version: '2026',
  source: vllmSource,
  sets: {
    ...Object.fromEntries(derivedNames.map((name) => [name, { value: derivedWord, ...origins[name] }])),
    overhead: {
      value: `lognormal(${time(ruleOfThumb.overhead)}, ${ruleOfThumb.cv})`,
      doc: 'A rule of thumb, read from the measured servers.',
    },
    tokenizeTime: { value: '2us', doc: 'A round figure: a core tokenizes 500,000 tokens per second.' },
    providerCaching: { value: false, doc: 'vLLM reuses every cached prefix, with or without cache_control.' },
  },
  omits:
    'Speculative decoding, the offloading of the KV cache, and sliding-window or latent attention. No speed is measured: expect errors of 10 to 20 %.',
}

/** @param origin where the fitted constants come from, as a sentence */
function fitted({ model, maxContext, sheet, stepTime, overhead, cv }: Server, origin: string): Preset {
  const derived = derive(sheet)
  const rows = derivedNames
    .filter((name) => derived[name] > 0)
    .map((name) => [name, { value: name.endsWith('Time') ? time(derived[name]) : derived[name], ...origins[name] }])
  return {
    product: `vLLM with ${model} on ${sheet.gpus} H100`,
    transport: 'tcp',
    version: vllm.version,
    source: 'https://github.com/inference-sim/inference-sim',
    sets: {
      ...Object.fromEntries(rows),
      maxContext: { value: maxContext, doc: 'This is max_position_embeddings of the model.' },
      stepTime: { value: time(stepTime), doc: origin },
      ...(sheet.expertShare !== undefined && {
        expertShare: { value: sheet.expertShare, doc: 'This is num_experts_per_tok over num_local_experts.' },
      }),
      overhead: { value: `lognormal(${time(overhead)}, ${cv})`, doc: origin },
      tokenizeTime: vllm.sets['tokenizeTime'],
      providerCaching: vllm.sets['providerCaching'],
    },
    options: {
      '--no-enable-prefix-caching': 'prefixCaching: false',
      '--no-async-scheduling': 'asyncScheduling: false',
    },
    omits:
      'Speculative decoding and the offloading of the KV cache. The measured batches had at most 70 sequences. Nearly all measured prompts were cached, so the time of a prefill is not fitted. To match a load test that repeats its prompts, give the clients prefixTokens; otherwise expect errors of 30 % and more.',
  }
}

/** The same server on another number of GPUs: only the reading of the weights in its fixed time changes. */
function onGpus(server: Server, gpus: number): Server {
  const sheet = { ...server.sheet, gpus }
  return { ...server, sheet, stepTime: server.stepTime + derive(sheet).stepTime - derive(server.sheet).stepTime }
}

/** A hosted API, vLLM by its data sheet, the measured servers, and one that is scaled from them. */
export const presets: Presets = {
  hosted: {
    product: 'A hosted LLM API',
    transport: 'tcp',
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
  vllm,
  ...Object.fromEntries(
    Object.entries(measuredServers).map(([name, server]) => [name, fitted(server, 'Fitted to two measured points.')]),
  ),
  'llama-3.1-70b-8xh100': fitted(
    onGpus(measuredServers['llama-3.1-70b-4xh100'], 8),
    'Not measured: it follows from the fit for 4 GPUs.',
  ),
}
