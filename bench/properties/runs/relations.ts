// The relations. Each says to which subjects and settings it applies, and gives its breaches.
import { largest } from '../../../models/framework/values/extremes.ts'
import type { RandomStream } from '../../../engine/index.ts'
import { differences, rounding } from '../relations/compare.ts'
import { beyondChance, runOnce, type Seen } from './observe.ts'
import { isLogged, rate, type Setting, stops, type Study, type Subject } from './subjects.ts'

export interface Case {
  readonly subject: Subject
  readonly setting: Setting
  readonly seed: string
  readonly random: RandomStream
  /** The study of the setting, after some changes. */
  readonly study: (changes?: Partial<Setting>) => Study
}

export interface Relation {
  readonly statement: string
  hasSubject?(subject: Subject): boolean
  hasSetting?(setting: Setting, subject: Subject): boolean
  breaches(asked: Case): Promise<string[]>
}

/** Estimates may differ by this share beyond their intervals, since a window has edges and a sketch has buckets. */
const share = 0.02
const gap = (_: string, a: number, b: number): number =>
  Math.abs(a - b) - share * Math.max(Math.abs(a), Math.abs(b)) - rounding.value

/** These describe an instant or a stated slice of the run, or are totals and extremes, which grow with the window. */
const ofWindow = /(^|\.)(unfinished|recovery|sliceRequests|sliceGoodput|completed|aborted|lastDownload|maxServed)$/
const answersIn = ({ responses }: Seen): string[] => Object.keys(responses).filter((name) => !ofWindow.test(name))

function exactly(a: Seen, b: Seen, metrics: readonly string[]): string[] {
  const chosen = ({ responses }: Seen) => Object.fromEntries(metrics.map((name) => [name, responses[name] ?? null]))
  return differences(chosen(a), chosen(b), () => rounding.value)
}

const offeredLoad = ({ work, servers }: Setting): number => (rate * work) / servers
/** Whether the rates are the whole work over the window. A batch and visits have a window that ends with their work. */
const countsAllWork = (setting: Setting): boolean =>
  stops(setting) && setting.load !== 'batch' && setting.requestsPerVisit === 1 && offeredLoad(setting) < 1
const isLongRun = ({ load, fault }: Setting): boolean =>
  ['constant', 'closed', 'cycle'].includes(load) && (fault === undefined || fault.lasts === 'recurs')

const phase: Relation = {
  statement: 'the phase of a repeating load or fault changes no answer',
  hasSetting: (setting) => isLongRun(setting) && (setting.load === 'cycle' || setting.fault !== undefined),
  async breaches({ study, seed }) {
    const last = study({ phase: 0.85 })
    return await beyondChance([study(), last], seed, answersIn(await runOnce(last, seed)), gap)
  },
}

const idle = { part: 'station', work: 0.01 }
const otherClients = (load: string): object => ({ other: { part: 'open-clients', rate: load, calls: 'idle' }, idle })
/** Loads that go on. A load that stops is no bystander: it makes the run a scenario of its length, for all parts. */
const bystanders = [
  otherClients('1/s'),
  otherClients('steps(1/s for 25s, 2/s for 25s, repeat)'),
  { other: { part: 'closed-clients', number: 2, think: 'exponential(2s)', calls: 'idle' }, idle },
  {
    ...otherClients('1/s'),
    idle: { part: 'balancer', calls: 'spare' },
    spare: { ...idle, copies: 2 },
    check: { part: 'health-check', watches: 'spare', tells: 'idle' },
  },
]

const bystander: Relation = {
  statement: 'an unrelated client, timer or health check changes no answer of the others',
  async breaches({ study, seed, random, subject }) {
    const plain = study()
    const alone = await runOnce(plain, seed)
    if (plain.system === undefined || random.bernoulli(0.2)) {
      const timer = random.uniform(0.5, 5) * (subject.timeScale ?? 1)
      return exactly(alone, await runOnce(plain, seed, { timer }), Object.keys(alone.responses))
    }
    const joined = study({ bystanders: random.pick(bystanders) })
    const beside = await runOnce(joined, seed)
    return alone.warmUp === beside.warmUp && alone.horizon === beside.horizon
      ? exactly(alone, beside, Object.keys(alone.responses))
      : await beyondChance([plain, joined], seed, answersIn(alone), gap)
  },
}

const length: Relation = {
  statement: 'a longer steady or periodic run changes no answer',
  hasSetting: isLongRun,
  async breaches({ study, seed }) {
    const usual = study()
    const seen = await runOnce(usual, seed)
    const { warmUp, horizon } = seen
    const lookups = usual.fix?.['lookups']
    const longer = {
      ...usual,
      ...(typeof lookups === 'number' && { fix: { ...usual.fix, lookups: 3 * lookups } }),
      ...(horizon < Infinity && { run: { warmUp, horizon: warmUp + 3 * (horizon - warmUp) } }),
    }
    return await beyondChance([usual, longer], seed, answersIn(seen), gap)
  },
}

const delay: Relation = {
  statement: "a constant delay changes no throughput, no success rate and no other station's utilisation",
  // A swarm has no station without a limit.
  hasSubject: ({ throughput }) => throughput !== undefined,
  // A delay slows a closed loop. It also moves requests away from a fault or a departure, unless these move with them.
  hasSetting: ({ load, fault, requestsPerVisit, isVariant }, { name }) =>
    load !== 'closed' &&
    !(name === 'chord' && load === 'constant' && isVariant) &&
    (fault === undefined || (['system', 'messages'].includes(name) && requestsPerVisit === 1)),
  async breaches({ study, seed, random, subject, setting }) {
    const time = random.pick([1, 4, 10])
    const studies = [study({ delay: 0 }), study({ delay: time })]
    const before = await runOnce(studies[0]!, seed)
    const after = await runOnce(studies[1]!, seed)
    const metrics = [subject.throughput, subject.success, subject.utilisation].filter((name) => name !== undefined)
    if (countsAllWork(setting) && setting.fault === undefined) return exactly(before, after, metrics)
    // Rates that cover only the window of a scenario lose what the delays of a visit or a lookup move beyond its end.
    // A lookup in a ring of 8 nodes has at most 8 messages.
    const delays = subject.isPeerToPeer ? 8 : setting.requestsPerVisit
    const window = (before.horizon < Infinity ? before.horizon : before.end) - before.warmUp
    const moved = before.isScenario ? (delays * time) / window : 0
    const peakOf = (metric: string, value: number): number =>
      metric === subject.success ? 0 : Math.max(value, metric === subject.utilisation ? 1 : rate / offeredLoad(setting))
    return await beyondChance(studies, seed, metrics, (metric, a, b) => gap(metric, a, b) - moved * peakOf(metric, a))
  },
}

const straggler: Relation = {
  statement: 'one very slow request of a log changes no throughput',
  hasSubject: ({ isPeerToPeer }) => !isPeerToPeer,
  // A slow request is more likely to meet a fault. A row of a log is a whole visit.
  hasSetting: ({ load, fault, requestsPerVisit }) => load === 'log' && fault === undefined && requestsPerVisit === 1,
  async breaches({ study, seed, random, subject, setting }) {
    // The slow request gets a server of its own.
    const servers = setting.servers + 1
    const works = setting.arrivals.map(() => (setting.isWorkRandom ? random.exponential(setting.work) : setting.work))
    const slowWorks = works.with(random.integer(0, works.length - 1), setting.span * random.pick([0.5, 1, 3, 20]))
    const usual = await runOnce(study({ servers, works }), seed)
    const slow = await runOnce(study({ servers, works: slowWorks }), seed, subject)
    const metric = subject.throughput!
    const load = slowWorks.reduce((sum, work) => sum + work) / servers / slow.horizon
    // The window is a little longer than the log, so the offered load is known only to within a few percent.
    if (load < 0.97) return exactly(usual, slow, [metric])
    const late = slow.ended.filter(({ at }) => at > slow.horizon).length / slow.horizon
    const change = Math.abs(usual.responses[metric]! - slow.responses[metric]!)
    return change <= late + rounding.value ? [] : exactly(usual, slow, [metric])
  },
}

const reading: Relation = {
  statement: 'reading the metrics during a run changes neither its fingerprint nor its results',
  async breaches({ study, seed, random }) {
    const plain = study()
    const unread = await runOnce(plain, seed)
    const read = await runOnce(plain, seed, { readsEvery: Math.ceil(unread.events / random.integer(20, 200)) })
    const ofTrajectory = read.fingerprint === unread.fingerprint ? [] : ['the fingerprints differ']
    return [...ofTrajectory, ...exactly(unread, read, Object.keys(unread.responses))]
  },
}

const capacity: Relation = {
  statement: 'a throughput never exceeds the capacity',
  // The nodes of a ring serve any number of lookups at once.
  hasSubject: ({ name }) => name !== 'chord',
  async breaches({ study, seed, subject, setting }) {
    const plain = study()
    const { responses, model } = await runOnce(plain, seed)
    const utilisations = Object.keys(responses).filter((name) => model.metrics[name]?.kind === 'utilisation')
    const overfull = utilisations.filter((name) => responses[name]! > 1 + rounding.value)
    const most = setting.servers / setting.work
    // One run may draw short service times.
    const suspects = responses[subject.throughput ?? '']! > most ? [subject.throughput!] : []
    const ofThroughput = await beyondChance([plain], seed, suspects, (_, throughput) => throughput - (1 + share) * most)
    return [
      ...overfull.map((name) => `${name} is ${responses[name]}`),
      ...ofThroughput.map((text) => `${text} > ${most}`),
    ]
  },
}

const account: Relation = {
  statement: 'the work that began equals what succeeded, failed or never ended',
  async breaches({ study, seed, subject, setting }) {
    const plain = study()
    const seen = await runOnce(plain, seed, subject)
    const { warmUp, horizon, responses, isScenario } = seen
    const isOfWindow = (time: number): boolean => time >= warmUp && (stops(setting) || time <= horizon)
    const ended = seen.ended.filter(({ since, at }) => isOfWindow(isScenario ? since : at))
    const countOf = (end: string): number => ended.filter(({ by }) => by === end).length
    const began = seen.began.filter(isOfWindow).length - countOf('withdraw')
    const succeeded = countOf('succeed')
    const got: Record<string, number | null> = {}
    const right: Record<string, number | null> = {}
    function expect(name: string | undefined, value: number, found = responses[name ?? '']): void {
      if (name === undefined || found === undefined) return
      got[name] = found
      right[name] = Number.isNaN(value) ? null : value
    }
    const mayHang = setting.fault !== undefined || (subject.name === 'rpc' && setting.isVariant)
    const { requestsPerVisit } = setting
    if (stops(setting) && !mayHang) {
      expect('requests that succeeded', began, succeeded)
      expect('requests of unfinished visits', 0, began % requestsPerVisit)
    }
    if (isLogged(setting) && !plain.fix?.['leechers'] && (!mayHang || requestsPerVisit === 1))
      expect('requests that began', setting.arrivals.length * requestsPerVisit, began)
    // A lookup that ends with a wrong answer is no success.
    const hasWrong = (responses['wrongShare'] ?? 0) > 0
    if (isScenario && !hasWrong) expect(subject.success, succeeded / began)
    if (stops(setting)) expect('completed', succeeded)
    const inWindow = seen.ended.filter(({ at, by }) => by === 'succeed' && at > warmUp && at <= horizon).length
    const whole = succeeded / (horizon - warmUp)
    const cut = inWindow / (horizon - warmUp)
    const found = responses[subject.throughput ?? '']
    // A fault may leave too little capacity for the whole work. The relation `capacity` judges that choice.
    const fits =
      countsAllWork({ ...setting, requestsPerVisit: 1 }) &&
      (setting.fault === undefined || Math.abs(found! - whole) < Math.abs(found! - cut))
    const isWhole = fits || (subject.isPeerToPeer && stops(setting))
    const untilLastEnd = succeeded / largest(seen.ended.map(({ at }) => at))
    const hasLaterRequests = stops(setting) && seen.began.some((time) => time >= horizon)
    if (horizon < Infinity && seen.end >= horizon && !hasWrong && !(hasLaterRequests && mayHang))
      expect(subject.throughput, hasLaterRequests ? untilLastEnd : isWhole ? whole : cut)
    if (horizon === Infinity && stops(setting) && !mayHang && !hasWrong) expect(subject.throughput, untilLastEnd)
    return differences(got, right, () => rounding.value)
  },
}

export const relations = { phase, bystander, length, delay, straggler, reading, capacity, account }
