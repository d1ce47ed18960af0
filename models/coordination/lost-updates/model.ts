import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { failure, type Job, OpenClients, type Outcome } from '../../parts/index.ts'
import { concurrencyControl } from '../../algorithms/transactions/concurrency-control.ts'
import { dependsOn, parameterProblem, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

const aborted = failure('accounts', 'refused')

/**
 * One attempt at a transaction.
 * @returns true if it committed, false if it aborted
 */
type Execute = (job: Job) => ProcessBody<boolean>

export default defineModel({
  name: 'coordination/lost-updates',
  title: 'Lost updates and wrong totals',
  source: 'Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems (1987), chapter 1',
  labels: `compute: Transaction length; control: Concurrency control; surviving: Share of surviving updates
    wrongTotals: Share of wrong totals`,
  parameters,
  dependsOn,
  metrics: {
    surviving: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of updates that the final balances reflect; the rest are lost updates.',
    },
    overwritten: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of updates overwritten by a transaction that had not seen them.',
    },
    wrongTotals: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of audits (scans that sum all accounts) that find a wrong total.',
    },
    throughput: { unit: '1/s', best: 'largest', doc: 'Number of transactions committed per second.' },
    response: { unit: 's', doc: 'Mean response time of a transaction, restarts included.' },
    committed: { unit: '1', kind: 'share', best: 'largest', doc: 'Fraction of transaction attempts that commit.' },
    waiting: {
      unit: 'transactions',
      best: 'smallest',
      doc: 'Mean number of transactions and audits waiting for a lock.',
    },
    auditsDone: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of attempts at an audit (a scan of all accounts) that commit.',
    },
    auditResponse: { unit: 's', doc: 'Mean response time of an audit (a scan of all accounts), restarts included.' },
  },
  theory: formulas,
  laws: { trials: { surviving: 'gained', overwritten: 'gained', wrongTotals: 'wrong totals' } },
  run: { warmUp: 100, horizon: 10_100, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const control = concurrencyControl<Job, number>(sim, p.control)
    const accounts = openAccounts(sim, p.accounts)
    const wrongTotals = sim.tally('wrong totals')
    const choices = sim.stream('choices')
    const computing = sim.stream('compute')
    const all = Array.from({ length: p.accounts }, (_, account) => account)

    /** @returns the body of a transfer; each attempt uses the same accounts */
    function transfer(): Execute {
      const chosen = choices.sampleIndices(p.accounts, p.changes)
      const amount = choices.integer(1, 1_000_000)
      return function* (job) {
        const seen: Version[] = []
        for (const account of chosen) {
          if (!(yield* control.read(job, account, true))) return false
          seen.push(accounts.read(account))
        }
        yield* sim.delay(p.compute.sample(computing))
        for (const account of chosen) if (!(yield* control.write(job, account))) return false
        if (!control.commit(job, chosen, chosen)) return false
        // The first account pays the same amount to each of the others.
        chosen.forEach((account, i) => accounts.write(account, seen[i]!, i === 0 ? (1 - p.changes) * amount : amount))
        return true
      }
    }
    function* audit(job: Job): ProcessBody<boolean> {
      let found = 0
      for (const account of all) {
        if (account > 0) yield* sim.delay(p.auditTime / (p.accounts - 1))
        if (!(yield* control.read(job, account, false))) return false
        found += accounts.read(account).balance
      }
      if (!control.commit(job, all, [])) return false
      wrongTotals.record(found === accounts.total() ? 0 : 1)
      return true
    }
    /**
     * Clients whose requests are transactions.
     * @param begin creates a transaction and returns the body of an attempt
     */
    function clients(name: string, rate: number, begin: () => Execute) {
      const attempts = sim.tally(`attempts of ${name}`)
      function* call(job: Job): ProcessBody<Outcome> {
        const execute = begin()
        for (;;) {
          control.begin(job)
          const isDone = yield* execute(job)
          control.end(job)
          attempts.record(isDone ? 1 : 0)
          if (isDone) return undefined
          if (p.restarts === 'never') return aborted
          yield* sim.delay(p.restartDelay)
        }
      }
      const { seen } = new OpenClients(sim, { name, rate, calls: { name: 'accounts', inside: 0, call } })
      return { attempts, seen }
    }

    const transfers = clients('clients', p.rate, transfer)
    const audits = p.audits > 0 ? clients('auditors', p.audits, () => audit) : undefined
    const { gained, overwritten } = accounts
    return () => ({
      surviving: gained.sum / gained.count,
      overwritten: overwritten.count / gained.count,
      wrongTotals: wrongTotals.mean,
      throughput: transfers.seen.throughput,
      response: transfers.seen.meanLatency,
      committed: transfers.attempts.mean,
      waiting: control.waiting,
      auditsDone: audits?.attempts.mean,
      auditResponse: audits?.seen.meanLatency,
    })
  },
})

/** What an account holds. */
interface Version {
  /** Sequence number of the write that created it, from 1. */
  readonly written: number
  /** How many updates it contains. */
  readonly updates: number
  readonly balance: number
}

/** The accounts. A write is based on the version that was read, and overwrites any later one. */
export function openAccounts(sim: Simulation, count: number) {
  /** Change in the number of updates that an account contains, per write. */
  const gained = sim.tally('gained')
  /** Updates overwritten by a transaction that had not seen them. */
  const overwritten = sim.counter('overwritten')
  const versions: Version[] = Array.from({ length: count }, () => ({ written: 0, updates: 0, balance: 0 }))
  /** Per account: the writes that have not been overwritten unseen. */
  const respected = versions.map((): number[] => [])
  let writes = 0
  return {
    gained,
    overwritten,
    read: (account: number): Version => versions[account]!,
    total: (): number => versions.reduce((sum, { balance }) => sum + balance, 0),
    /** Changes the version that was read, and writes it. */
    write(account: number, seen: Version, change: number): void {
      const unseen = respected[account]!
      while (unseen.length > 0 && unseen.at(-1)! > seen.written) {
        unseen.pop()
        overwritten.increment()
      }
      unseen.push(++writes)
      gained.record(seen.updates + 1 - versions[account]!.updates)
      versions[account] = { written: writes, updates: seen.updates + 1, balance: seen.balance + change }
    },
  }
}
