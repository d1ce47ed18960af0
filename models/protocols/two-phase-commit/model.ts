/**
 * Two-phase commit with presumed abort. The coordinator asks all participants to prepare, and commits only if all vote
 * yes. A participant that has voted yes is in doubt, and asks the coordinator until it learns the decision.
 */
import type { ProcessBody } from '../../../engine/index.ts'
import { count, defineModel, duration, rate, share } from '../../framework/model/definition.ts'
import { type Address, invariant, Node, nodes } from '../../framework/protocols/index.ts'
import { metrics, observe } from './observer.ts'

export default defineModel({
  name: 'protocols/two-phase-commit',
  title: 'Two-phase commit with crashes',
  source: 'Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems (1987), ch. 7',
  labels: `noVote: Probability of a no vote; forcedWrite: Time of a forced write; commitShare: Share of commits
    meanDoubt: Mean time in doubt; meanBlocked: Mean time blocked; meanDowntime: Downtime of the coordinator
    inDoubt: Transactions in doubt`,
  parameters: {
    participants: count(3, 'participants', 'Number of participants in each transaction, n.', { max: 100_000 }),
    transactionRate: rate('50/s', 'Poisson arrival rate of transactions.'),
    noVote: share('2%', 'Probability that a participant votes no.'),
    forcedWrite: duration('10ms', 'Time to force a record to the log, w.'),
    inquiryInterval: duration('100ms', 'Time between the inquiries of a participant in doubt.', { above: 0 }),
  },
  network: {
    roles: { client: 1, coordinator: 1, participants: 'participants' },
    defaults: { latency: '5ms', faults: '[{kind: crash, role: coordinator, every: exponential(5s), for: 1s}]' },
  },
  operations: { transaction: 'A transaction, until its client learns of the commit or abort.' },
  metrics,
  run: { warmUp: 5, horizon: 155, replications: 5 },
  build(sim, p, network) {
    const observer = observe(sim, network, p)
    const votes = sim.stream('votes')
    let lastId = 0

    class Coordinator extends Node<{ committed: Set<number> }> {
      committed = this.durable.committed ?? new Set<number>()
      /** A crash forgets these, which aborts them. */
      undecided = new Set<number>()

      override start() {
        this.durable.committed = this.committed
      }

      /** Tells a participant the decision, once there is one. */
      inquire(id: number, participant: Address<Participant>): void {
        // Presumed abort: a transaction that is neither undecided nor recorded as committed has aborted.
        if (!this.undecided.has(id)) this.send(participant, 'decide', id, this.committed.has(id))
      }

      /**
       * Runs both phases for a transaction.
       * @returns whether it has committed
       */
      *commit(id: number): ProcessBody<boolean> {
        this.undecided.add(id)
        // Asks all participants, and waits for `p.participants` votes, one from each. A time-out counts as a no.
        const answers = yield* this.gather(participants, p.participants, 'prepare', id).orElse([false])
        const commits = answers.every((isYes) => isYes)
        if (commits) {
          yield* sim.delay(p.forcedWrite)
          this.committed.add(id)
        }
        this.undecided.delete(id)
        observer.decided(id, commits)
        for (const participant of participants) this.send(participant, 'decide', id, commits)
        return commits
      }
    }

    class Participant extends Node<{ inDoubt: Set<number> }> {
      inDoubt = this.durable.inDoubt ?? new Set<number>()

      override start() {
        this.durable.inDoubt = this.inDoubt
        for (const id of this.inDoubt) this.#terminate(id)
      }

      /** @returns its vote */
      *prepare(id: number): ProcessBody<boolean> {
        if (votes.bernoulli(p.noVote)) {
          observer.decided(id, false)
          return false
        }
        yield* sim.delay(p.forcedWrite)
        this.inDoubt.add(id)
        observer.prepared(id, this.address)
        this.after(p.inquiryInterval, () => this.#terminate(id))
        return true
      }

      /**
       * The book's "termination protocol": asks the coordinator for the decision until it comes. After a yes vote, only
       * the coordinator can end the doubt.
       */
      #terminate(id: number): void {
        if (!this.inDoubt.has(id)) return
        this.send(coordinator!, 'inquire', id, this.address)
        this.after(p.inquiryInterval, () => this.#terminate(id))
      }

      decide(id: number, commits: boolean): void {
        if (!this.inDoubt.has(id)) return
        this.inDoubt.delete(id)
        observer.decided(id, commits, this.address)
      }
    }

    class Client extends Node {
      override start() {
        this.arrivals(p.transactionRate, () => this.#transact())
      }

      *#transact(): ProcessBody {
        lastId++
        const hasCommitted = yield* this.operation('transaction', this.call(coordinator!, 'commit', lastId))
        observer.answered(hasCommitted)
      }
    }

    const participants: Address<Participant>[] = nodes(network, 'participants', Participant)
    const [coordinator] = nodes(network, 'coordinator', Coordinator)
    nodes(network, 'client', Client)
    invariant(network, 'all nodes that decide a transaction decide the same', observer.isAtomic)
    return observer.responses
  },
})
