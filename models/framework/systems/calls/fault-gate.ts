import type { Gate, Process, ProcessBody, Simulation, Waitable } from '../../../../engine/index.ts'
import type { Host } from '../../network/host.ts'
import { hosts } from './host.ts'
import { intercept } from './interceptors.ts'
import type { Job } from './job.ts'
import { answer, type Failure, failure, Occupied, type Outcome, type Service } from './service.ts'

/** @internal A symbol, since a user's part may have a method of any name. */
export const pauseWork = Symbol('pauseWork')

/** A callable part, with its optional hooks for faults. */
export type Called = Service & {
  /** Called for a job that a fault kept it from serving, to count it. */
  missed?(failure: Failure, job: Job): void
  /** Called when it crashes, after the jobs inside it have been lost. */
  crashed?(): void
  /** Called when it is up again after a crash, having lost its memory. */
  restart?(): void
  /**
   * Called when a crash, a partition or a pause begins or ends.
   * @param isUp whether none of them is left
   */
  onOutage?(isUp: boolean): void
  /** @internal The same for the caller that it belongs to, under `copies: per-caller`. */
  onOwnerOutage?(isUp: boolean): void
  /** @internal Stops all its work, or lets it go on. */
  [pauseWork]?(isPaused: boolean): void
  /** Serves the jobs that would fail by its crash or its errors. A crash of such a part ends no job: its callers do the work. */
  readonly bypass?: ((job: Job) => ProcessBody<Outcome>) | undefined
}

/** A fault that fails calls. */
interface Failing {
  readonly error: Failure
  /** Draws after which time a call fails, s; undefined if it does not. */
  time(): number | undefined
}

const gates = new WeakMap<Service, FaultGate>()
const crashingSilently = new WeakSet<Simulation>()

/** Intercepts the calls of a part to inject faults. */
export class FaultGate {
  /** Callbacks for each crash, for callers that keep a connection to the part open between calls. */
  readonly onCrash = new Set<() => void>()
  private readonly sim: Simulation
  private readonly part: Called
  /** The copies on its host, if it has one of its own. */
  private readonly residents: { update(): void } | undefined
  /** What is behind the gate. */
  private next!: Service['call']
  private readonly down: Failure
  private readonly lost: Failure
  /** Open while the part is up. */
  readonly up: Gate
  /** Open while calls and answers get through. */
  readonly way: Gate
  /** Open unless the part is paused. */
  readonly running: Gate
  /** The calls in progress, which a crash cancels; undefined if no crash can cancel any. */
  private works: Set<Process<Outcome>> | undefined = undefined
  /** Whether every call goes through `pass`, since a later outage affects calls already in progress. */
  private looksAtAll = false
  /** One function for each active delay fault; it draws the delay of a call, s. */
  private delays: readonly (() => number)[] = []
  private failing: readonly Failing[] = []
  /** Jobs that wait here, which the part counts as inside. */
  held = 0
  /** Faults in force, which may overlap: crashes, the silent ones among them, partitions and pauses. */
  private downs = 0
  private silences = 0
  private cuts = 0
  private pauses = 0
  /** How often it has crashed. */
  private life = 0

  constructor(sim: Simulation, part: Called, residents?: FaultGate['residents']) {
    this.sim = sim
    this.residents = residents
    this.part = part
    const { name } = part
    this.down = failure(name, 'down')
    this.lost = failure(name, 'lost')
    this.up = sim.gate(`${name} is up`, { open: true })
    this.way = sim.gate(`the way to ${name}`, { open: true })
    this.running = sim.gate(`the end of the pause of ${name}`, { open: true })
    intercept(part, 'faults', (call) => {
      this.next = call
      return (job) => (this.isIdle ? call(job) : this.pass(job))
    })
    gates.set(part, this)
  }

  /** The gate of a part that faults may strike. Those for crashes, partitions and pauses exist from the start of the run. */
  static of(part: Service): FaultGate | undefined {
    return gates.get(part)
  }

  /** Whether a part is neither down, nor cut off, nor paused. */
  static isUp(part: Service): boolean {
    const gate = gates.get(part)
    return gate === undefined || gate.downs + gate.cuts + gate.pauses === 0
  }

  /** Lets a probe or a note in or out, unless the part is down or cut off. It waits for a pause and, on the way in, for a delay. */
  static carry(part: Service, isBack: boolean, onDelivered: () => void): void {
    const gate = gates.get(part)
    if (gate === undefined) return onDelivered()
    const deliver = (): void => {
      if (gate.downs + gate.cuts > 0) return
      if (gate.pauses === 0) onDelivered()
      else gate.whenRunning(deliver)
    }
    if (isBack || gate.delays.length === 0) return deliver()
    const delay = gate.delays.reduce((sum, draw) => sum + draw(), 0)
    gate.sim.schedule(delay, deliver)
  }

  /** Whether a silent crash is ending the calls of a part just now, so that no cancellation may be sent. */
  static isCrashingSilently(sim: Simulation): boolean {
    return crashingSilently.has(sim)
  }

  get isDown(): boolean {
    return this.downs > 0
  }

  get isPaused(): boolean {
    return this.pauses > 0
  }

  /** Performs an action at the end of the present pause. */
  whenRunning(action: () => void): void {
    this.sim.begin(this.running[Symbol.iterator](), { ended: action })
  }

  /** Whether the part is down and its callers are not told. */
  get isSilent(): boolean {
    return this.silences > 0
  }

  /**
   * Whether an attempt to connect to a part, or to the `farEnd` of a network path, gets no answer.
   * @param from the host of the caller
   */
  static isUnreachable(part: Service & { readonly farEnd?: Service }, from?: Host): boolean {
    const to = from && hosts.get(part.farEnd ?? part)
    if (to !== undefined && !from!.reaches(to)) return true
    const gate = gates.get(part.farEnd ?? part)
    return gate !== undefined && (gate.isSilent || !gate.way.isOpen)
  }

  /**
   * Announces a crash, a partition or a pause, so that calls in progress are tracked before it begins.
   * @param crashes whether the fault cancels them
   */
  expect(crashes: boolean): void {
    this.looksAtAll = true
    if (crashes && this.bypassWhenDown === undefined) this.works ??= new Set()
  }

  /**
   * The part is down, and what is inside is lost.
   * @param silent its callers get the failure only when it is up again
   * @returns a function that undoes it, as do the methods below
   */
  crash(silent: boolean): () => void {
    if (silent) this.silences++
    if (this.downs++ === 0) {
      this.life++
      this.up.close()
      this.residents?.update()
      if (silent) crashingSilently.add(this.sim)
      for (const work of this.works ?? []) work.cancel()
      crashingSilently.delete(this.sim)
      this.part.crashed?.()
      for (const listener of this.onCrash) listener()
      this.notifyPart()
    }
    return () => {
      if (silent) this.silences--
      if (--this.downs > 0) return
      this.part.restart?.()
      this.residents?.update()
      this.up.open()
      this.notifyPart()
    }
  }

  /** Begins a network partition: calls and answers wait until it ends. */
  cut(): () => void {
    if (this.cuts++ === 0) this.way.close()
    this.notifyPart()
    return () => {
      if (--this.cuts === 0) this.way.open()
      this.notifyPart()
    }
  }

  /** Stops the part: its work, and the calls and answers, wait until it goes on. */
  pause(): () => void {
    if (this.pauses++ === 0) {
      this.running.close()
      this.residents?.update()
      this.part[pauseWork]!(true)
      this.notifyPart()
    }
    return () => {
      if (--this.pauses > 0) return
      this.part[pauseWork]!(false)
      this.running.open()
      this.residents?.update()
      this.notifyPart()
    }
  }

  /**
   * Delays each call before it reaches the part.
   * @param draw gives the delay, s
   */
  delay(draw: () => number): () => void {
    this.delays = [...this.delays, draw]
    return () => (this.delays = this.delays.filter((one) => one !== draw))
  }

  /** Makes the calls that the fault draws fail before they reach the part. */
  fail(fault: Failing): () => void {
    this.failing = [...this.failing, fault]
    return () => (this.failing = this.failing.filter((one) => one !== fault))
  }

  private notifyPart(): void {
    this.part.onOutage?.(FaultGate.isUp(this.part))
  }

  /** A host that is down can do nothing, so its callers go round it: see `Port`. */
  private get bypassWhenDown(): Called['bypass'] {
    return this.residents === undefined ? this.part.bypass?.bind(this.part) : undefined
  }

  private get isIdle(): boolean {
    return !this.looksAtAll && this.delays.length === 0 && this.failing.length === 0
  }

  private *pass(job: Job): ProcessBody<Outcome> {
    for (const delay of this.delays) yield* this.hold(this.sim.delay(delay()))
    if (!this.way.isOpen) yield* this.hold(this.way)
    if (this.downs > 0) return yield* this.unserved(job, this.down)
    for (const { error, time } of this.failing) {
      const after = time()
      if (after === undefined) continue
      if (after > 0) yield* this.hold(this.sim.delay(after))
      this.part.missed?.(error, job)
      return this.part.bypass === undefined ? error : yield* this.part.bypass(job)
    }
    const outcome = yield* this.works === undefined ? this.serve(job) : this.work(job, this.works)
    if (!this.way.isOpen) yield* this.hold(this.way)
    return outcome
  }

  private *serve(job: Job): ProcessBody<Outcome> {
    if (this.pauses > 0) yield* this.waitOutPauses(job)
    const outcome = yield* this.next(job)
    if (this.pauses > 0) yield* this.waitOutPauses(job)
    return outcome
  }

  private *waitOutPauses(job: Job): ProcessBody<void> {
    const since = this.sim.now
    while (this.pauses > 0) yield* this.hold(this.running)
    if (job.frame !== undefined) job.frame.waited += this.sim.now - since
  }

  /** Serves a job in a process of its own, which a crash can end. */
  private *work(job: Job, works: Set<Process<Outcome>>): ProcessBody<Outcome> {
    const { life } = this
    const work = this.sim.spawn(this.serve(job))
    works.add(work)
    try {
      const outcome = yield* work
      if (life === this.life) return outcome
    } finally {
      works.delete(work)
      // Whoever cancels this call cancels the work.
      work.cancel()
    }
    return yield* this.unserved(job, this.lost)
  }

  private *unserved(job: Job, error: Failure): ProcessBody<Outcome> {
    this.part.missed?.(error, job)
    if (this.silences > 0) yield* this.hold(this.up)
    return yield* this.bypassWhenDown?.(job) ?? answer(error)
  }

  /** Balancers count a job that waits here. */
  *hold(wait: Waitable<void>): ProcessBody<void> {
    // A part that only passes jobs on has no number of its own.
    const field = Object.getOwnPropertyDescriptor(this.part, 'inside')
    const counts = this.part instanceof Occupied || field?.writable === true || field?.set !== undefined
    const part = counts ? (this.part as { inside: number }) : undefined
    if (part !== undefined) part.inside++
    this.held++
    try {
      yield* wait
    } finally {
      this.held--
      if (part !== undefined) part.inside--
    }
  }
}
