import type { ProcessBody, Simulation } from '../../../engine/index.ts'

/** Where somebody notes what he has to know after a crash. */
export interface CommitLog {
  /** Notes a record, and goes on when it is on the disk. */
  force(): ProcessBody
  /** Notes a record that is written some time. */
  append(): void
}

/** Who takes part in a transaction: a computer, a shard, a service. */
export interface Participant {
  readonly log: CommitLog
  /** A message is on its way to him, or from him. */
  send(): ProcessBody
  /** He gets ready for either outcome. @returns read-only: he has changed nothing, and need not hear more; abort: he cannot commit */
  prepare(): ProcessBody<'ready' | 'read-only' | 'abort'>
  /** He has heard how it has ended. */
  end(commits: boolean): ProcessBody
}

/** Options of `twoPhaseCommit`. */
export interface CommitOptions {
  readonly participants: readonly Participant[]
  /** That of the coordinator. */
  readonly log: CommitLog
  /** What everybody takes for the outcome of a transaction that no log tells of: that one needs fewer records and messages. */
  readonly presumed: 'abort' | 'commit'
  /** Whether the coordinator commits when all others can; default true. */
  readonly commits?: boolean
}

/**
 * Two-phase commit: all get ready for either outcome before one of them decides, so that all do the same whoever crashes.
 * @returns whether it has committed, as soon as that is certain; participants hear of it meanwhile
 * @source Mohan, Lindsay, Obermarck, Transaction management in the R* distributed database management system, TODS 11(4), 1986.
 *
 * @example
 * const hasCommitted = yield* twoPhaseCommit(sim, { participants: shards, log, presumed: 'abort' })
 */
export function* twoPhaseCommit(sim: Simulation, options: CommitOptions): ProcessBody<boolean> {
  const { participants, log, presumed } = options
  // A transaction of which nothing is known would be taken for committed though it has only begun to.
  if (presumed === 'commit') yield* log.force()
  const votes = yield* sim.allOf(participants.map((one) => sim.spawn(vote(one))))
  const commits = (options.commits ?? true) && !votes.includes('abort')
  const ready = participants.filter((_, i) => votes[i] === 'ready')
  const isLogged = commits && ready.length > 0
  if (isLogged) yield* log.force()

  const isPresumed = commits === (presumed === 'commit')
  const told = ready.map((one) => sim.spawn(hear(one, commits, isPresumed)))
  function* forget(): ProcessBody {
    yield* sim.allOf(told)
    // Nobody will ask any more how it has ended.
    if (isLogged === (presumed === 'abort')) log.append()
  }
  sim.spawn(forget())
  return commits
}

function* vote(one: Participant): ReturnType<Participant['prepare']> {
  yield* one.send()
  const answer = yield* one.prepare()
  if (answer === 'ready') yield* one.log.force()
  yield* one.send()
  return answer
}

function* hear(one: Participant, commits: boolean, isPresumed: boolean): ProcessBody {
  yield* one.send()
  yield* one.end(commits)
  if (isPresumed) return one.log.append()
  yield* one.log.force()
  yield* one.send()
}
