/**
 * What one program is checked for in a checking run (`models/framework/model/checking-run.ts`). `add-checks.ts` puts in the calls of these
 * methods, with the index of their place. A mistake has been observed and cannot be meant. What a right program might also
 * do is a warning, of the kind `suspect`, which a comment on its line can silence.
 */
import { type Monitor, Quantiles, Resource, type Simulation, Tally, timedOut } from '../../../engine/index.ts'
import type { Remark } from '../metrics/remarks.ts'
import {
  fileReadError,
  type RunParameters,
  type ProgramChecks,
  type Responses,
  type CheckingRun,
} from '../model/program.ts'
import { warningAt } from '../model/running-code.ts'
import { roundedQuantity } from '../values/quantity.ts'
import { caught } from '../values/value-problem.ts'
import { type FieldRead, type Problem, problemOfField, problemOfMethod } from './field-problems.ts'
import { isWait, tagOf, UnbegunWaits } from './unbegun-waits.ts'

/** A place in a program that is checked. */
export interface CheckedPlace extends Partial<FieldRead> {
  /** Such as `model.ts:12`. */
  readonly line: string
  /** Where a value is dropped: what to advise if it is a wait that never begins. */
  readonly remedy?: keyof typeof remedies
  /** Whether what is called there has the name of something that makes a wait. A checking run goes on until it has seen the value. */
  readonly mayBeWait?: boolean
  /** Whether it is taken from a table that holds a generator, so that only a wait settles the question. */
  readonly isOfTable?: boolean
  /** A warning that holds whenever the place is reached. */
  readonly text?: string
  /** The name of a metric that may be declared there. */
  readonly metric?: string
}

const asGenerator = 'Declare the process with function*, and wait with yield*.'
const timedOutIsTrue =
  'after a time-out, sim.within gives timedOut, which counts as true. Test for it with === timedOut.'

const remedies = {
  wait: (what: string) =>
    `this ${what} is made and never run. Write yield* before it to wait for it, or start it with sim.spawn(...).`,
  spawn: (what: string) => `this ${what} is made and never run. Start it with sim.spawn(...).`,
  callback: () =>
    'this callback is a generator function, and calling it runs nothing. Give () => sim.spawn(process()) instead.',
  await: () => `await does not wait in simulated time. ${asGenerator}`,
}

/** Examinations of the odd values of a field, at each place. */
const examinations = 64
/** So many jobs show what a resource is used for. */
const manyJobs = 30
const builtInGlobals = new Set(Object.getOwnPropertyNames(globalThis))
const otherTimeUnits = new Set(['us', 'ms', 'min', 'h'])

export class Checks implements ProgramChecks {
  private readonly places: readonly CheckedPlace[]
  private readonly silenced: ReadonlySet<string>
  private sim: Simulation | undefined = undefined
  private given: RunParameters | undefined = undefined
  private checking: CheckingRun | undefined = undefined
  private readonly found = new Map<number, Problem>()
  private readonly waits = new UnbegunWaits()
  /** The places that may drop a wait and have not been reached. */
  private readonly unreached: Set<number>
  /** By place: the object whose field is used, its key, and whether the object lacks it. */
  private readonly owners: unknown[] = []
  private readonly keys: (string | number)[] = []
  private readonly isMissing: boolean[] = []
  /** By place: the last object whose method was called. */
  private readonly receivers = new Map<number, unknown>()
  private readonly examined: Uint8Array
  /** By the place of a test of truth: the kinds of true values that it has had. */
  private readonly tests = new Map<number, Set<boolean>>()
  /** The methods of nodes that nothing names, until they run. */
  private readonly unrun = new Set<number>()
  /** The resources of which the program takes leases. Elsewhere, work of no time is most likely a setting. */
  private readonly leased = new Set<unknown>()
  private readonly resources = new Map<Resource, number>()
  /** The statistics of which each value has been the time since some event. */
  private readonly inSeconds = new Map<Monitor, boolean>()
  /** Present if a metric has another unit of time than seconds: the times of events so far, in nanoseconds. */
  private instants: Set<number> | undefined = undefined
  /** The variables at the top of its files, with their content at the start. */
  private readonly topLevel = new Map<number, { read: () => unknown; first: string; hasChanged: boolean }>()

  /** @param silenced lines whose warnings are not wanted */
  constructor(places: readonly CheckedPlace[], silenced: ReadonlySet<string>) {
    this.places = places
    this.silenced = silenced
    this.examined = new Uint8Array(places.length)
    this.unreached = new Set(places.flatMap(({ mayBeWait }, index) => (mayBeWait ? index : [])))
  }

  /** Joins a checking run, before its model is built. */
  begin(sim: Simulation, checking: CheckingRun, given: RunParameters | undefined): void {
    this.sim = sim
    this.given = given
    this.checking = checking
    if (Object.values(checking.metrics).some(({ unit }) => otherTimeUnits.has(unit))) this.instants = new Set([0])
    checking.checks.push(this)
  }

  /** The result of any call. */
  made(value: unknown, index: number): unknown {
    if (typeof value !== 'object') return value
    if (value instanceof Resource && !this.resources.has(value)) this.resources.set(value, index)
    return this.waits.note(value, index)
  }

  /** A value that nothing can wait for, unless it is kept somewhere else too. */
  dropped(value: unknown, index: number): unknown {
    if (this.places[index]!.isOfTable !== true || isWait(value)) this.unreached.delete(index)
    return typeof value === 'object' ? this.waits.note(value, index) : value
  }

  /** What a statement has just made, and may be a call of a node. */
  sent<T>(value: T, index: number): T {
    const text = 'this call is never awaited. Write yield* before it. A message without a reply is this.send.'
    if (isWait(value) && 'orElse' in value) this.report(index, 'mistake', text)
    return value
  }

  /** A function whose result is ignored. */
  callback(value: unknown, index: number): unknown {
    if (tagOf(value) !== 'GeneratorFunction') return this.dropped(value, index)
    const drop = (result: unknown): unknown => this.dropped(result, index)
    return function (this: unknown, ...given: unknown[]): unknown {
      return drop(Reflect.apply(value as () => unknown, this, given))
    }
  }

  owner<T>(value: T, index: number): T {
    this.owners[index] = value
    if (this.places[index]!.isComputed !== true) this.key(this.places[index]!.name, index)
    return value
  }

  key<T>(value: T, index: number): T {
    const owner = this.owners[index]
    const isName = typeof value === 'string' || typeof value === 'number'
    if (owner === globalThis && this.sim !== undefined && isName && !builtInGlobals.has(String(value))) {
      const text = `globalThis.${value} outlasts its run, so results may depend on the runs before. Keep state in a variable of your file.`
      if (value in globalThis) this.report(index, 'suspect', text)
    }
    this.keys[index] = isName ? value : ''
    this.isMissing[index] = isName && typeof owner === 'object' && owner !== null && !(value in owner)
    return value
  }

  field<T>(value: T, index: number): T {
    const place = this.places[index]!
    if ((typeof value === 'number' && place.unit === undefined) || this.examined[index]! >= examinations) return value
    this.examined[index]!++
    const read = { ...place, name: String(this.keys[index] ?? place.name) } as FieldRead
    const problem = problemOfField(value, this.owners[index], read, this.given)
    if (problem !== undefined) this.report(index, problem.kind, problem.text)
    return value
  }

  /** The result of `++`, `+=` or the like on a field. */
  updated<T>(value: T, index: number): T {
    if (Number.isNaN(value) && this.isMissing[index] && !ArrayBuffer.isView(this.owners[index]))
      this.report(index, 'mistake', `"${this.keys[index]}" has no value yet, so this gives NaN. Set it to 0 first.`)
    return value
  }

  /** An object whose method is called. */
  receiver<T>(value: T, index: number): T {
    this.receivers.set(index, value)
    if (this.places[index]!.name === 'acquire') this.leased.add(value)
    if (this.instants !== undefined) this.noteClock()
    return value
  }

  /** An index that is drawn at random. */
  index(value: number, index: number): number {
    const text = `the index ${value} is beyond this list. integer(low, high) includes both ends: write integer(0, ${value - 1}), or pick(list).`
    if (value === (this.owners[index] as unknown[] | undefined)?.length) this.report(index, 'cause', text)
    return value
  }

  /** A list that is sorted without a comparison. */
  sorted<T>(value: T, index: number): T {
    const isMisplaced = (one: unknown): boolean =>
      typeof one === 'number' ? !/^\d$/.test(String(one)) : one?.toString === Object.prototype.toString
    const text =
      'without a comparison, sort orders by text, so 10 comes before 9 and objects stay as they are. Write sort((a, b) => a - b), or compare their fields.'
    if (Array.isArray(value) && value.some(isMisplaced)) this.report(index, 'suspect', text)
    return value
  }

  /** A value of which only the truth is asked. That tells a time-out from a wait that gives nothing, but not from an item. */
  tested<T>(value: T, index: number): T {
    if (!value) return value
    const seen = this.tests.get(index) ?? new Set()
    this.tests.set(index, seen.add(value === timedOut))
    if (seen.size > 1) this.report(index, 'mistake', timedOutIsTrue)
    return value
  }

  /** The same for what is known to come from `within`. If that gives an item, the test is true whatever happens. */
  testedResult<T>(value: T, index: number): T {
    this.report(index, value && value !== timedOut ? 'mistake' : 'suspect', timedOutIsTrue)
    return value
  }

  yielded<T>(value: T, index: number): T {
    if (isWait(value)) this.report(index, 'cause', 'yield needs its star to wait for this. Write yield*.')
    return value
  }

  delegated<T>(value: T, index: number): T {
    const text =
      'yield* cannot wait for a list. To wait for all of it at once, spread it into the arguments of sim.allOf.'
    if (Array.isArray(value) && isWait(value[0])) this.report(index, 'cause', text)
    return value
  }

  spawned<T>(value: T, index: number): T {
    if (tagOf(value) === 'Promise' || tagOf(value) === 'AsyncGenerator')
      this.report(index, 'mistake', `a process cannot be async. ${asGenerator}`)
    return value
  }

  /** A function that has the name of a timer of JavaScript. */
  timer(value: unknown, index: number): unknown {
    const { name } = this.places[index]!
    if (this.sim === undefined || value !== Reflect.get(globalThis, name!)) return value
    const text = `${name} waits in real time, so it never runs within a simulation. Use sim.schedule(seconds, action).`
    this.report(index, 'mistake', text)
    return () => undefined
  }

  /** The time of a time-out or of a periodic timer. A fraction of a second is hardly meant as milliseconds. */
  period<T>(value: T, index: number): T {
    const horizon = this.checking?.horizon ?? Infinity
    if (typeof value !== 'number' || !(value > horizon && value >= 1 && value < Infinity)) return value
    const text = `${this.places[index]!.name} is given ${value} s, which is longer than the run of ${roundedQuantity(horizon, 's')}, so it never expires. Times are in seconds: ${value} ms would be ${value / 1000}.`
    this.report(index, 'suspect', text)
    return value
  }

  /** What a method `call` returns. */
  outcome<T>(value: T, index: number, owner: unknown): T {
    const isOfPart = typeof owner === 'object' && owner !== null && 'seen' in owner && 'inside' in owner
    if (!isOfPart || value === undefined || (typeof value === 'object' && value !== null)) return value
    const text = `a call of a part returns ${String(value)}. Return undefined for success, or failure(name, 'refused').`
    this.report(index, 'mistake', text)
    return value
  }

  /** A `catch` that is meant for time-outs also swallows the errors of the program. */
  caught(error: unknown, index: number): void {
    if (error instanceof Error && 'code' in error && error.code === fileReadError)
      return this.report(index, 'mistake', `this catch hides the refusal of ${error.message}.`)
    if (!(error instanceof Error) || !/^(?:Type|Reference|Simulation)Error$/.test(error.name)) return
    const text = `this catch swallows an error of the program: ${error.message.replace(/\.$/, '')}. Throw again what you do not expect.`
    this.report(index, 'suspect', text)
  }

  /** The superclass of a method that nothing names. */
  extended<T>(value: T, index: number): T {
    const prototype: object = (value as { prototype?: object } | null)?.prototype ?? {}
    const isOfNode = 'gather' in prototype && 'operation' in prototype
    if (isOfNode && !(this.places[index]!.name! in prototype) && this.examined[index] === 0) this.unrun.add(index)
    return value
  }

  ran(index: number): void {
    this.examined[index] = 1
    this.unrun.delete(index)
  }

  reached<T>(value: T, index: number): T {
    this.report(index, 'suspect', this.places[index]!.text!)
    return value
  }

  variables(all: readonly (readonly [index: number, read: () => unknown])[]): void {
    for (const [index, read] of all) this.topLevel.set(index, { read, first: contentOf(read()), hasChanged: false })
  }

  isUndecided(): boolean {
    this.noteChanges()
    const open = [...this.unrun, ...this.waits.places()]
    return this.unreached.size > 0 || open.some((index) => !this.isSilenced(index) || this.places[index]!.remedy)
  }

  findings(given: Responses): Remark[] {
    this.reportWaits(true)
    for (const index of this.unrun) {
      const text = `the method ${this.places[index]!.name} never ran, and nothing names it. What a node does at first belongs in start().`
      this.report(index, 'suspect', text)
    }
    for (const [resource, index] of this.resources) {
      if (!this.leased.has(resource)) continue
      const text = `"${resource.name}" was only ever held for no time, so nothing waits for it. A lease that is declared with using ends with its block, even if it is returned.`
      // One that is not observed has no statistics.
      if (caught(Error, () => resource.utilisation === 0 && resource.wait.count >= manyJobs) === true)
        this.report(index, 'suspect', text)
    }
    this.reportUnits(given)
    this.reportUnshared()
    return [...this.found].flatMap(([index, { kind, text }]) => {
      if (kind === 'cause' || (kind === 'suspect' && this.isSilenced(index))) return []
      const subject = this.places[index]!.line
      return kind === 'suspect' ? warningAt(subject, text) : { kind, subject, text: `${subject}: ${text}` }
    })
  }

  likelyCauses(): string[] {
    this.reportWaits(false)
    for (const [index, receiver] of this.receivers) {
      const text = caught(Error, () => problemOfMethod(receiver, this.places[index]!.name!))
      if (typeof text === 'string') this.report(index, 'cause', text)
    }
    const isCaught = (text: string): boolean => text.startsWith('this catch')
    return [...this.found]
      .toReversed()
      .flatMap(([index, { text }]) => (isCaught(text) ? [] : `${this.places[index]!.line}: ${text}`))
  }

  private report(index: number, kind: Problem['kind'], text: string): void {
    const before = this.found.get(index)?.kind ?? 'cause'
    if (before === 'cause' || (before === 'suspect' && kind === 'mistake')) this.found.set(index, { kind, text })
  }

  private isSilenced(index: number): boolean {
    return this.silenced.size > 0 && this.silenced.has(this.places[index]!.line)
  }

  /** @param isOver whether those that the program has kept have had their time to begin */
  private reportWaits(isOver: boolean): void {
    for (const { index, what } of this.waits.atEnd((one) => this.places[one]!.remedy !== undefined)) {
      const { remedy } = this.places[index]!
      if (remedy !== undefined) this.report(index, 'mistake', remedies[remedy](what))
      else if (isOver) this.report(index, 'suspect', `no ${what} that is made here ever begins. Is a yield* missing?`)
    }
  }

  /** Notes the present time, and follows the statistics that have been made since the last call. */
  private noteClock(): void {
    const { now, monitors } = this.sim!
    const instants = this.instants!
    instants.add(Math.round(now * 1e9))
    for (const monitor of monitors.slice(this.inSeconds.size)) {
      const isOfValues = monitor instanceof Tally || monitor instanceof Quantiles
      this.inSeconds.set(monitor, isOfValues)
      if (!isOfValues) continue
      const record = monitor.record.bind(monitor)
      monitor.record = (value) => {
        const start = Math.round((this.sim!.now - value) * 1e9)
        if (![start - 1, start, start + 1].some((one) => instants.has(one))) this.inSeconds.set(monitor, false)
        record(value)
      }
    }
  }

  private reportUnits(given: Responses): void {
    const { metrics } = this.checking!
    const inSeconds = [...this.inSeconds].flatMap(([monitor, isSo]) => (isSo ? (monitor as Tally) : []))
    for (const [index, { metric = '' }] of this.places.entries()) {
      // A policy's metrics have its parameter before their names.
      const name = Object.keys(metrics).find((one) => metric !== '' && `.${one}`.endsWith(`.${metric}`))
      if (name === undefined || !otherTimeUnits.has(metrics[name]!.unit)) continue
      const isIt = (one: Tally): boolean => one === given[name] || one.mean === given[name]
      const text = `${metric} has the unit "${metrics[name]!.unit}", but its values are in seconds, and a unit converts nothing. Write unit: 's'; tables then choose how to show it.`
      if (inSeconds.some((one) => one.max > 0 && isIt(one))) this.report(index, 'suspect', text)
    }
  }

  private noteChanges(): void {
    if (this.checking!.checks.length === 1) return
    for (const variable of this.topLevel.values()) variable.hasChanged ||= contentOf(variable.read()) !== variable.first
  }

  /** A model and each policy are compiled apart, so they cannot tell each other anything through a file that they import. */
  private reportUnshared(): void {
    const others = (this.checking!.checks as Checks[]).filter((one) => one.places !== this.places)
    const inFile = (checks: Checks, index: number): string => checks.places[index]!.line.replace(/.*\//, '')
    const shared = new Set(others.flatMap((one) => [...one.topLevel.keys()].map((index) => inFile(one, index))))
    this.noteChanges()
    for (const [index, { hasChanged }] of this.topLevel) {
      const text = `a model and each policy get their own copy of "${this.places[index]!.name}", so one does not see what another changes. Read what you need from the job or the servers instead.`
      if (hasChanged && shared.has(inFile(this, index))) this.report(index, 'suspect', text)
    }
  }
}

/** The first levels and items of a value, as a text that tells most of its changes. No getter is called. */
function contentOf(value: unknown, levels = 3): string {
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? '' : String(value)
  if (levels === 0) return ''
  const isList = Array.isArray(value) || value instanceof Map || value instanceof Set || ArrayBuffer.isView(value)
  const items = isList
    ? Array.from(value as unknown[])
    : Object.values(Object.getOwnPropertyDescriptors(value)).map((one): unknown => one.value)
  return `${items.length}[${items
    .slice(0, 20)
    .map((item) => contentOf(item, levels - 1))
    .join()}]`
}
