import { math } from '../../../engine/index.ts'
import { claimsWith } from '../../framework/model/claims/claim.ts'
import { erlangB } from '../../framework/formulas/erlang.ts'
import { harmonic } from '../../algorithms/formulas/harmonic.ts'

/** A model that answers after 1 s, whatever the tokens, and has no limit. Its steps take a nanosecond. */
const simple = {
  'network.latency': 0,
  'llm.overhead': '1s',
  'llm.stepTime': 1e-9,
  'llm.prefillTime': 0,
  'limits.tokensPerMinute': 1e12,
  'agents.outputTokens': 2,
}
const once = { 'agents.tasks': 1, 'agents.agents': 100 }
const untilDone = { warmUp: 0, horizon: 86_400, replications: 20 }

const claim = claimsWith({ parameters: simple, run: { warmUp: 100, horizon: 2100, replications: 16 } })

const operational =
  'Denning and Buzen, The operational analysis of queueing network models, ACM Computing Surveys 10(3), 1978'

const bucket =
  'A token bucket admits at most b + r t in the time t: Le Boudec and Thiran, Network Calculus (2001), chapter 1'

/** Ten answers of 2 s, and nine tool calls of 1 s and a search of 0.5 s. */
const taskTime = 10 * 2 + 9 * 1.5

/** Turn k, from 0, has the first prompt, k answers and tool results, and its own answer. */
const tokensOf = (k: number): number => 2000 + k * (2 + 500) + 2
const overTurns = (turns: number, of: (k: number) => number): number =>
  Array.from({ length: turns }, (_, k) => of(k)).reduce((sum, each) => sum + each)

/** The prompts of ten turns together. */
const prompts = 10 * 2000 + ((10 * 9) / 2) * (2 + 500)

/** The tokens of these prompts that a server has not seen before. */
const fresh = 2000 + 9 * 500

/** A call succeeds if the network loses neither the request nor the answer. */
const oneWay = Math.sqrt(0.98)
const finishes = math.pow(0.98, 20)

export default [
  claim('Agents finish N / (R + Z) tasks a second.')
    .from(`Interactive response time law: ${operational}`)
    .with({ 'llm.overhead': 'exponential(2s)', 'agents.think': 'exponential(6.5s)' })
    .gives({
      'agents.meanTaskTime': taskTime,
      'agents.taskRate': 10 / (taskTime + 6.5),
      'agents.throughput': (10 * 10) / (taskTime + 6.5),
      'agents.activeTasks': (10 * taskTime) / (taskTime + 6.5),
      'agents.meanLatency': 2,
      'agents.meanFirstToken': 2,
      'agents.p99Latency': 2 * math.ln(100),
      'agents.p99FirstToken': 2 * math.ln(100),
    }),
  claim('Tasks that arrive at a rate are in progress in a Poisson number with the mean rate x task time.')
    .from('M/G/infinity: Kleinrock, Queueing Systems vol. 1 (1975), chapter 5')
    .with({ 'agents.rate': 5, 'agents.pace': 4, 'agents.turns': 2, 'agents.toolTime': '500ms', 'search.work': '500ms' })
    .run({ warmUp: 4, horizon: 8, replications: 120 })
    .precision(0.1)
    .gives({ 'agents.activeTasks': 20 * 3, 'agents.unfinishedTasks': 20 * 3, 'agents.unfinished': 20 * 2 }),
  claim('If 2 % of the calls fail, a task of 20 turns finishes with the probability 0.98^20.')
    .from('Independent trials: the geometric distribution')
    .with({ ...once, 'agents.agents': 200, 'agents.rampUp': '1s', 'agents.turns': 20 })
    .with({ 'retry.attempts': 1, 'network.loss': 1 - oneWay })
    .run(untilDone)
    .precision(0.15)
    .gives({
      'agents.taskSuccess': finishes,
      'agents.failedTasks': 200 * (1 - finishes),
      'agents.success': 0.98,
      // A call costs its tokens if it reaches the model, also if the answer is lost.
      'agents.wastedTokens':
        1 - (finishes * overTurns(20, tokensOf)) / overTurns(20, (k) => math.pow(0.98, k) * oneWay * tokensOf(k)),
    }),
  claim("Under a limit of four concurrent calls, tasks of one turn fail by Erlang's loss formula.")
    .from('M/M/c/c: Kleinrock, Queueing Systems vol. 1 (1975), section 3.7')
    .with({ 'agents.rate': 3, 'agents.turns': 1, 'retry.attempts': 1, 'llm.overhead': 'exponential(1s)' })
    .with({
      'limits.policy': 'adaptive',
      'limits.burst': 4,
      'limits.minLimit': 4,
      'limits.maxLimit': 4,
      'limits.target': '1s',
    })
    .run({ warmUp: 10, horizon: 1010, replications: 10 })
    .gives({ 'agents.taskSuccess': 1 - erlangB(4, 3), 'limits.meanLimit': 4, 'limits.lateAnswers': math.exp(-1) }),
  claim('The tokens of a task grow with the square of its turns.')
    .from(
      'Arithmetic series: n turns have n (n - 1) / 2 earlier turns in their prompts; E[n (n - 1)] = 2 (1 - p) / p^2 if n is geometric',
    )
    .with({ ...once, 'agents.agents': 500, 'agents.turns': 'geometric(0.2)', 'agents.toolTokens': 'uniform(0, 1000)' })
    .run(untilDone)
    .precision(0.1)
    .gives({ 'agents.tokensPerTask': 5 * 2002 + (0.8 / 0.04) * 502 }),
  claim('Without a prefix cache, every prompt costs its full price.')
    .from('Arithmetic series')
    .with({ ...once, 'agents.promptTokens': 'uniform(1600, 2400)', 'llm.prefixCaching': false })
    .run(untilDone)
    .gives({
      'agents.costPerTask': (3 * prompts + 15 * 20) / 1e6,
      'agents.cost': (100 * (3 * prompts + 15 * 20)) / 1e6,
    }),
  claim('With a prefix cache, only the start of a task and each tool result cost the full price.')
    .from('Arithmetic series')
    .with({
      ...once,
      'agents.prefixTokens': 0,
      'agents.toolTokens': 'uniform(0, 1000)',
      'agents.outputTokens': 100,
      'agents.maxOutputTokens': 2,
    })
    .with({ 'agents.inputPrice': 2, 'agents.cachedPrice': 0.5, 'agents.outputPrice': 8 })
    .run({ ...untilDone, replications: 10 })
    .tolerance({ relative: 0.001, reason: 'The last token of an answer is not in the KV cache.' })
    .gives({
      'agents.cachedTokens': 1 - fresh / prompts,
      'agents.costPerTask': (2 * fresh + 0.5 * (prompts - fresh) + 8 * 20) / 1e6,
    }),
  claim('A context that has room for four turns is compacted after every fourth.')
    .from('Geometric series: a task of geometric length has more than 4 k turns with the probability (1 - p)^(4 k)')
    .with({
      ...once,
      'agents.agents': 500,
      'agents.turns': 'geometric(0.2)',
      'agents.compactAt': 4000,
      'agents.summaryTokens': 2,
    })
    .run(untilDone)
    .precision(0.1)
    .gives({ 'agents.compactions': math.pow(0.8, 4) / (1 - math.pow(0.8, 4)) }),
  claim(
    'Parallel calls take H(n) times as long as one, the harmonic number: here four to the model, and three to tools.',
  )
    .from('Mean of the largest of n exponential times: Feller vol. 2, 2nd ed. (1971), I.6')
    .with({ 'llm.overhead': 'exponential(1s)', 'agents.parallelCalls': 4, 'agents.toolCalls': 3, 'search.work': 0 })
    .run({ warmUp: 200, horizon: 800, replications: 10 })
    .gives({ 'agents.meanTaskTime': 10 * harmonic(4) + 9 * harmonic(3) }),
  claim('Agents that wait for a limit of tokens finish as many tasks as the limit pays for.')
    .from(bucket)
    .with({ 'limits.tokensPerMinute': 200_000, 'limits.wait': '1h', 'retry.timeout': '1h' })
    .with({ 'agents.toolTokens': 'uniform(0, 1000)' })
    .run({ warmUp: 600, horizon: 12_600, replications: 10 })
    .gives({ 'agents.taskRate': 200_000 / 60 / (prompts + 20) }),
  claim('Without retries, no more tasks finish than the burst and the refill of a bucket allow.')
    .from(bucket)
    .with({
      ...once,
      'agents.agents': 400,
      'agents.turns': 1,
      'agents.rampUp': '30s',
      'retry.attempts': 1,
      'limits.requestsPerMinute': 120,
    })
    .run({ ...untilDone, replications: 3 })
    .tolerance({ relative: 0.01, reason: 'Less than one request is left in the bucket.' })
    .gives({ 'agents.taskSuccess': (120 + 2 * 30) / 400 }),
]
