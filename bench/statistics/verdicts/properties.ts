/** Relations between verdicts that hold for any system, so that they can be tested where no answer is known. */
import { RandomStream } from '../../../engine/index.ts'
import { overloadsInRun } from '../../../experiments/checks/lint/system-rules.ts'
import { findCheapest } from '../../../extensions/capacity/search/find-cheapest.ts'
import { readQuestion } from '../../../extensions/capacity/search/read-question.ts'
import { findLimit } from '../../../extensions/capacity/limit/find-limit.ts'
import type { SizedPlan } from '../../../extensions/capacity/plan/plan.ts'
import type { Findings } from '../../../experiments/run/sweep/findings.ts'
import type { PartOf } from '../../../models/parts/index.ts'
import {
  type Answer,
  budget,
  check,
  explain,
  fromFile,
  holdsIn,
  passesGate,
  planOf,
  settingOf,
  sweep,
  withinBudget,
} from './commands.ts'
import { type Content, type Goal, type Parts, randomStudy, type RandomStudy, rate } from './random-study.ts'

/** A random study, with the answers that several properties need. */
interface Subject extends RandomStudy {
  readonly findings: Findings
  readonly explained: Awaited<ReturnType<typeof explain>>
  planned(): Promise<SizedPlan | undefined>
}

/** One test of a property whose premise is met. */
interface Trial {
  readonly isViolated: boolean
  readonly text: string
}

type Trials = AsyncGenerator<Trial>

interface Property {
  readonly name: string
  trials(subject: Subject, random: RandomStream): Trials
}

/** An estimate is away from the boundary if it is this factor or more from the threshold. */
const clear = 1.3

const objectiveOf = ({ metric, most }: Goal): string =>
  metric === 'success' ? `users.success >= ${(1 - most).toFixed(5)}` : `users.${metric} <= ${most.toFixed(5)}s`

/** The estimate of what a goal limits; NaN without one. */
function valueOf({ summary }: Findings, metric: Goal['metric']): number {
  const { estimate } = summary.find((row) => row.metric === `users.${metric}`)!
  return metric === 'success' ? 1 - estimate : estimate
}

function isNear(findings: Findings, { metric, most }: Goal): boolean {
  const ratio = valueOf(findings, metric) / most
  return ratio > 1 / clear && ratio < clear
}

/** In a search, a limit on a latency has a second boundary, at 1 % of failures. */
const isNearInSearch = (findings: Findings, goal: Goal): boolean =>
  isNear(findings, goal) || (goal.metric !== 'success' && isNear(findings, { metric: 'success', most: 0.01 }))

const failsClearly = (findings: Findings, goal: Goal): boolean =>
  check(findings, objectiveOf(goal)).holds === false && !isNear(findings, goal)

/** A goal for each metric, at a multiple of its estimate. These runs cannot resolve less than 1 % of failures. */
function goalsAt(findings: Findings, factor: number): Goal[] {
  return (['meanLatency', 'p99Latency', 'success'] as const)
    .map((metric) => ({ metric, most: factor * Math.max(valueOf(findings, metric), metric === 'success' ? 0.01 : 0) }))
    .filter(({ metric, most }) => most < (metric === 'success' ? 1 : Infinity))
}

const mentionsFailures = ({ reason }: Answer): boolean => /\bfail/.test(reason)

/** Adds parts, or changes keys of those that are there. */
function withParts(content: Content, parts: Readonly<Record<string, Partial<PartOf>>>): Content {
  const changed = Object.entries(parts).map(([name, keys]) => [name, { ...content.system[name], ...keys }])
  return { ...content, system: { ...content.system, ...(Object.fromEntries(changed) as Parts) } }
}

const withEntry = (content: Content, entry: PartOf): Content =>
  withParts(content, { users: { calls: 'entry' }, entry: { ...entry, calls: 'web' } })

const withFault = (content: Content, fault: Content['faults'][number]): Content => ({
  ...content,
  faults: [...content.faults, fault],
})

/** One copy of `web` dies for good. If it does so silently, the requests that it still gets hang. */
const withCrash = (content: Content, silent: boolean): Content =>
  withFault(content, { kind: 'crash', part: 'web.1', at: content.run.warmUp + 1, silent })

/** Slow requests are dropped, or failing ones hang instead. A goal that was missed may then hold only with a warning. */
async function* lostRequests({ content, findings }: Subject, random: RandomStream): Trials {
  const how = random.pick(['time-out', 'rejection', 'hanging'] as const)
  const before = how === 'hanging' ? await sweep(withCrash(content, false)) : findings
  const missed = goalsAt(before, 0.7).filter((goal) => failsClearly(before, goal))
  const goal = missed.find(({ metric }) => (metric === 'success') === (how === 'hanging'))
  if (goal === undefined) return
  const changed = {
    'time-out': withEntry(content, { part: 'retry', attempts: 1, timeout: goal.most }),
    rejection: withEntry(content, { part: 'bulkhead', size: 1, queueLimit: 0 }),
    hanging: withCrash(content, true),
  }[how]
  const after = await sweep(changed)
  const until = objectiveOf(goal)
  const isWarned = after.runs.some(({ remarks }) => remarks?.some(({ kind }) => kind === 'hanging'))
  // A search counts failed requests as too slow, so no words excuse it.
  const mustMiss = how !== 'hanging' && failsClearly(after, { metric: 'success', most: 0.01 })
  for (const [command, answer] of Object.entries({
    check: check(after, until),
    explain: await explain(changed, until),
  }))
    yield {
      isViolated:
        answer.holds === true && ((command === 'explain' && mustMiss) || (!mentionsFailures(answer) && !isWarned)),
      text: `${how}, ${command}: ${until}`,
    }
}

/** A network of no delay behind the users and behind each link. */
function withNetworks(content: Content): Content {
  const network = { part: 'remote', latency: 0 }
  const links = Object.entries(content.system).filter(([name]) => name.startsWith('link'))
  return links.reduce(
    (changed, [name, { calls }]) => {
      const [first, ...others] = [calls!].flat()
      const added = `${name}Network`
      return withParts(changed, { [name]: { calls: [added, ...others] }, [added]: { ...network, calls: first! } })
    },
    withEntry(content, network),
  )
}

/** Changes that mean nothing to the users: one at random, and other initial copies where there is an autoscaler. */
function neutralChanges(content: Content, random: RandomStream): [string, Content][] {
  const { system, run, faults } = content
  const later = 4 * run.warmUp
  const changes = {
    network: withNetworks(content),
    'asynchronous call': withParts(content, {
      web: { calls: [{ to: 'audit', async: true }, system['web']!.calls as string] },
      audit: { part: 'station', work: random.pick([0.5, 2]) / rate },
    }),
    'longer warm-up': {
      ...content,
      faults: faults.map((fault) => (fault.at === undefined ? fault : { ...fault, at: fault.at + later })),
      run: { ...run, warmUp: run.warmUp + later, horizon: run.horizon + later },
    },
  }
  const one = random.pick(Object.entries(changes))
  const copies = random.pick([1, Number(system['scaler']?.['max'])])
  return 'scaler' in system ? [one, [`initial copies ${copies}`, withParts(content, { api: { copies } })]] : [one]
}

/** A trial, if at least two of the verdicts are decided. */
function agreement(subject: string, verdicts: Readonly<Record<string, Answer['holds']>>): Trial[] {
  const decided = Object.values(verdicts).filter((holds) => holds !== undefined)
  const text = `${subject} ${JSON.stringify(verdicts)}`
  return decided.length < 2 ? [] : [{ isViolated: new Set(decided).size > 1, text }]
}

const inverses = { meanLatency: '1 / users.meanLatency', success: '1 / (1 - users.success)' }

async function* invariance({ content, findings, goal, explained }: Subject, random: RandomStream): Trials {
  const claims = [1 / 1.5, 1.5].flatMap((factor) => goalsAt(findings, factor)).map(objectiveOf)
  for (const [name, changed] of neutralChanges(content, random)) {
    const after = await sweep(changed)
    const until = objectiveOf(goal)
    for (const claim of claims)
      yield* agreement(`${name}, check: ${claim}`, {
        before: check(findings, claim).holds,
        after: check(after, claim).holds,
      })
    if (isNearInSearch(findings, goal)) continue
    const { holds } = await explain(changed, until)
    yield* agreement(`${name}, explain: ${until}`, { before: explained.holds, after: holds })
  }
  const inverted = await sweep(content, { metrics: inverses })
  // Both forms are judged on the same runs, so they must agree near the boundary too.
  for (const one of [0.5, 0.8, 0.9, 1.1, 2].flatMap((factor) => goalsAt(findings, factor)))
    if (one.metric in inverses)
      yield* agreement(`inverse, check: ${objectiveOf(one)}`, {
        plain: check(findings, objectiveOf(one)).holds,
        inverse: check(inverted, `${one.metric} >= ${1 / one.most}`).holds,
      })
}

/** Each command implies a verdict on the study as it is. If `plan` raises one size, `best` finds no smaller one. */
async function* consistency({ content, findings, goal, size, explained, planned }: Subject): Trials {
  if (isNearInSearch(findings, goal)) return
  const until = objectiveOf(goal)
  const checked = check(findings, until)
  const setting = await settingOf(content)
  const { atMost } = budget
  const ofLoad = { vary: 'load', until, smallest: false, precision: 1, atMost }
  const limit = await withinBudget(content, (options) =>
    findLimit(setting, ofLoad, { ...options, isLast: (_, before) => before.length > 0 }),
  )
  const { holdsAt = 0, failsAt = Infinity } = limit ?? {}
  // A plan asks for more than the objective: that no message queue grows.
  const plan = Object.values(content.system).some(({ part }) => part === 'queue') ? undefined : await planned()
  const raised = plan?.verdict === 'enough' ? Object.entries(plan.enough[0]!.sizes) : []
  const [minimise, needed] = raised.length === 1 ? raised[0]! : [size, 0]
  const question = await fromFile(content, (file) => readQuestion(file, { minimise, until, atMost }))
  const best = (await withinBudget(content, (options) => findCheapest(question, options)))?.searches[0]
  const least = best?.answer?.cost ?? Infinity
  yield* agreement(`as it is: ${until}`, {
    // A search also counts failures and asks for a steady state. A claim may pass without these if it says so.
    check: checked.holds && /\bfail|overload|steady state/.test(checked.reason) ? undefined : checked.holds,
    explain: explained.holds,
    limit: holdsAt >= 1 ? true : failsAt <= 1 ? false : undefined,
    plan: plan && holdsIn(plan.now.test),
    best: best?.isSettled ? least <= Number(setting.values[minimise]) : undefined,
  })
  if (least < needed && !isNearInSearch(await sweep({ ...content, fix: { [minimise]: least } }), goal))
    yield* agreement(`smaller size: ${minimise}=${least}, ${until}`, { plan: false, best: true })
}

/** What `lint` and most of the runs say is overloaded, each warning with its advice. */
async function overloadsOf(content: Content, { runs }: Findings): Promise<string[]> {
  const seen = runs.flatMap(({ remarks = [] }) => remarks.filter(({ text }) => text.includes(' is overloaded')))
  const usual = (runs[0]!.remarks ?? []).filter(
    (one) => seen.includes(one) && 2 * seen.filter(({ subject }) => subject === one.subject).length > runs.length,
  )
  return [...overloadsInRun(await settingOf(content)), ...usual.map(({ text }) => text)]
}

/** Advice is applied, and run with other random numbers. */
async function* advice({ content, findings, goal, explained, planned }: Subject, random: RandomStream): Trials {
  const applied = (fix: object): Content => ({ ...content, fix, run: { ...content.run, seed: `${content.run.seed}+` } })
  const warnings = (await overloadsOf(content, findings)).filter((text) => text.includes('would be enough.'))
  if (warnings.length > 0) {
    const either = random.pick(['$1', '$2'])
    const settings = warnings.join(' ').replaceAll(/(\S+=\w+) or (\S+=\w+)/g, either)
    // Where lint and a run both name a size, that of lint counts.
    const fix = Object.fromEntries([...settings.matchAll(/(\w+\.[\w.]+)=(\w+)/g)].map((one) => one.slice(1)).reverse())
    // In a short run, the usual queue of a busy part can pass for a backlog.
    const longer = { ...applied(fix), run: { ...applied(fix).run, horizon: 5 * content.run.horizon, replications: 3 } }
    const left = (await overloadsOf(longer, await sweep(longer))).filter((text) =>
      Object.keys(fix).some(
        (parameter) =>
          text.includes(`${parameter}=`) ||
          (!text.includes('=') && text.startsWith(`${parameter.split('.')[0]} is overloaded:`)),
      ),
    )
    yield { isViolated: left.length > 0, text: `warning: ${JSON.stringify(fix)} ${left[0] ?? ''}` }
  }
  if (explained.holds !== false) return
  const trial = async (command: string, fix: object): Promise<Trial> => ({
    isViolated: (await explain(applied(fix), objectiveOf({ ...goal, most: clear * goal.most }))).holds === false,
    text: `${command}: ${JSON.stringify(fix)} for ${objectiveOf(goal)}`,
  })
  const cheapest = (await planned())?.enough[0]
  if (cheapest !== undefined) yield trial('plan', cheapest.sizes)
  const remedy = await explained.remedy()
  if (remedy?.isShown)
    yield trial('explain', Object.fromEntries([remedy.parameter, ...remedy.twins].map((name) => [name, remedy.value])))
}

/** The gate is asked as it is by default, and about the one metric alone. */
async function* gate({ content, findings }: Subject, random: RandomStream): Trials {
  const changes = {
    errors: withFault(content, { kind: 'fail', part: 'web', share: 0.05 }),
    slowdown: withFault(content, { kind: 'slow', part: 'api', by: 2.5 }),
    hanging: withCrash(content, true),
    rejection: withEntry(content, { part: 'rate-limiter', rate, burst: 5 }),
  }
  const met = goalsAt(findings, 1.5).filter((goal) => check(findings, objectiveOf(goal)).holds)
  if (met.length === 0) return
  // Many a change breaks no objective, so two are tried.
  for (const [name, changed] of random.shuffle(Object.entries(changes)).slice(0, 2)) {
    const after = await sweep(changed)
    for (const goal of met.filter((one) => failsClearly(after, one)))
      yield {
        isViolated: passesGate(findings, after) || passesGate(findings, after, [`users.${goal.metric}`]),
        text: `${name}: ${objectiveOf(goal)}`,
      }
  }
}

export const properties: readonly Property[] = [
  { name: 'lost requests', trials: lostRequests },
  { name: 'invariance', trials: invariance },
  { name: 'consistency', trials: consistency },
  { name: 'advice', trials: advice },
  { name: 'gate', trials: gate },
]

/** The trials of each property on the random study of a seed. A property without any does not apply to it. */
export async function tryProperties(seed: string, chosen = properties): Promise<Trial[][]> {
  const study = randomStudy(seed)
  const { content } = study
  const until = objectiveOf(study.goal)
  let planned: Promise<SizedPlan | undefined> | undefined
  const subject: Subject = {
    ...study,
    findings: await sweep(content),
    explained: await explain(content, until),
    planned: () => (planned ??= planOf(content, until)),
  }
  const all: Trial[][] = chosen.map(() => [])
  for (const [i, { name, trials }] of chosen.entries())
    for await (const trial of trials(subject, new RandomStream(seed, name))) all[i]!.push(trial)
  return all
}
