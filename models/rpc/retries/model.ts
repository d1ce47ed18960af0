import { Link } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { goneAfter } from '../../contract/slow-times.ts'
import type { Call } from './call.ts'
import { makeCalls } from './callers.ts'
import { makeChannel } from './channel.ts'
import { makeClient } from './client.ts'
import { makeTable } from './duplicate-table.ts'
import { openLedger } from './ledger.ts'
import { parameterProblem, dependsOn, limit, parameters, recognisesDuplicates, type Settings } from './parameters.ts'
import { makeServer } from './server.ts'
import { formulas } from './formulas.ts'
import { isConstant } from '../../contract/durations.ts'

export default defineModel({
  name: 'rpc/retries',
  title: 'Remote procedure calls with retransmission',
  source: 'Birrell and Nelson, "Implementing remote procedure calls", ACM TOCS 2(1), 1984',
  parameters,
  dependsOn,
  metrics: {
    transmissions: { unit: 'requests', doc: 'Mean number of requests sent per call.' },
    executions: { unit: 'executions', doc: 'Mean number of times that the procedure is executed per call.' },
    increase: { unit: '1', doc: 'Mean increase of the variable X per call of "increment X by 1000".' },
    executed: { unit: '1', doc: 'Fraction of calls that are executed at all.' },
    repeated: { unit: '1', doc: 'Fraction of calls that are executed more than once.' },
    success: { unit: '1', doc: 'Fraction of calls that bring the client a reply.' },
    errorExecuted: { unit: '1', doc: 'Fraction of calls that the client sees fail although they were executed.' },
    replies: { unit: 'replies', doc: 'Mean number of replies that the server sends per call.' },
    acknowledgements: {
      unit: 'acknowledgements',
      doc: 'Mean number of acknowledgements that the client sends per call.',
    },
    lateReplies: { unit: 'replies', doc: 'Mean number of replies per call that arrive when the call is over.' },
    retryWait: { unit: 's', doc: 'Mean time that a call spends in back-off.' },
    meanLatency: { unit: 's', doc: 'Mean time from call to reply, of the calls that succeed.' },
    p99Latency: {
      unit: 's',
      doc: '99th percentile of the time from call to reply, of the calls that succeed.',
      quantile: 0.99,
    },
    p999Latency: { unit: 's', doc: '99.9th percentile of the latency of a call.', quantile: 0.999 },
    hedges: { unit: 'requests', doc: 'Mean number of requests per call that go to the second server.' },
    wasted: {
      unit: 'executions',
      doc: 'Mean number of executions per call that end when the client has given up or gone on.',
    },
    refused: { unit: '1', doc: 'Fraction of calls that fail at once because the circuit breaker is open.' },
    tooOld: { unit: 'requests', doc: 'Mean number of requests per call that the server refuses as too old.' },
    goodput: { unit: '1/s', doc: 'Calls per second that succeed.' },
    requestRate: { unit: '1/s', doc: 'Requests per second that reach a server, duplicates and hedges included.' },
    sliceRequests: { unit: '1/s', doc: 'Requests per second that reach the first server within the slice of time.' },
    sliceGoodput: { unit: '1/s', doc: 'Calls per second that succeed within the slice of time.' },
    busyServers: { unit: 'servers', doc: 'Time-average number of executions in progress.' },
    queueLength: { unit: 'requests', doc: 'Time-average number of requests that wait for a server.' },
    tableSize: { unit: 'records', doc: 'Time-average number of records in the duplicate table.' },
    unacknowledged: {
      unit: '1',
      doc: 'Fraction of calls whose record is not freed by an acknowledgement but later (exactly-once).',
    },
  },
  theory: formulas,
  laws: { slow: (p) => [goneAfter('the time for which records are kept', p.retention)] },
  run: { warmUp: 20, horizon: 220, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const link = (name: string): Link =>
      new Link(sim, {
        name,
        latency: p.latency,
        ...(isConstant(p.delaySpread, 0) ? {} : { jitter: p.delaySpread, reorder: true }),
        bandwidth: limit(p.bandwidth),
        queueLimit: limit(p.queueLimit),
      })
    const toServer = link('to server')
    const toClients = link('to clients')

    const ledger = openLedger(sim, p)
    const sendRequest = makeChannel(sim, toServer, ledger, {
      kind: 'request',
      size: p.requestSize,
      loss: p.requestLoss,
    })
    const sendReply = makeChannel(sim, toClients, ledger, { kind: 'reply', size: p.replySize, loss: p.replyLoss })
    const sendAck = makeChannel(sim, toServer, ledger, { kind: 'ack', size: p.ackSize, loss: p.ackLoss })

    const records = makeTable(sim, p.retention)
    const table = recognisesDuplicates(p) ? records : undefined
    const send = (call: Call): void => sendReply(call, client.receiveReply)
    const server = makeServer(sim, p, { ledger, send, table, work: (call) => call.work })
    // It has no outage, and no table of its own: a hedge is an execution more.
    const plain: Settings = { ...p, outageLength: 0, semantics: 'at-least-once' }
    const secondServer = makeServer(sim, plain, { ledger, send, table: undefined, work: (call) => call.hedgeWork })
    const client = makeClient(sim, p, { sendRequest, sendAck, server, secondServer, ledger })
    makeCalls(sim, p, client.start)

    return () => {
      const { calls, ...means } = ledger.means()
      const perCall = (count: number): number | undefined => (calls > 0 ? count / calls : undefined)
      return {
        ...means,
        ...ledger.seen,
        unacknowledged: p.semantics === 'exactly-once' ? means.unacknowledged : undefined,
        increase: perCall(server.increments.count),
        tooOld: perCall(server.tooOld.count),
        p999Latency: ledger.seen.p99Latency,
        requestRate: server.arrivals.rate + secondServer.arrivals.rate,
        sliceRequests: server.arrivalsInSlice.rate(),
        sliceGoodput: ledger.successesInSlice.rate(),
        busyServers: server.busy.mean + secondServer.busy.mean,
        queueLength: server.queue.mean + secondServer.queue.mean,
        tableSize: records.size,
      }
    }
  },
})
