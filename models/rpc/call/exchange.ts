import { arrivals, Link, Medium, type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import { costsOf } from './costs.ts'
import type { Settings } from './parameters.ts'

/** Client, server and network: the path of a call from the client stub and back. */
export function makeExchange(sim: Simulation, p: Settings) {
  const costs = costsOf(p)
  const clientCpus = new Resource(sim, { name: 'client CPUs', capacity: p.clientCpus })
  const serverCpus = new Resource(sim, { name: 'server CPUs', capacity: p.serverCpus })
  const alone = new Resource(sim, { name: 'serial part', capacity: 1 })
  const lookups = sim.counter('look-ups')
  const seen = {
    meanCall: sim.tally('call'),
    firstCall: NaN,
    wireTime: sim.tally('wires'),
    clientBusy: clientCpus.busy,
    serverBusy: serverCpus.busy,
  }
  let made = 0

  /** The server's port, and the port that the client has cached; undefined: the client must look it up. */
  let serverPort = 1
  let knownPort = p.binding === 'static' ? serverPort : undefined
  arrivals(sim, { rate: p.serverMoves, stream: sim.stream('server moves') }, () => serverPort++)

  // Propagation is a separate delay, so that a sender can wait for just the end of the transmission.
  const wire = { latency: 0, bandwidth: p.bandwidth, headerBytes: p.headerSize, mtu: p.packetSize }
  const shared = p.medium === 'shared' ? { medium: new Medium() } : {}
  const toServer = new Link(sim, { name: 'to server', ...wire, ...shared })
  const toClient = new Link(sim, { name: 'to client', ...wire, ...shared })

  const streams = {
    clientStub: sim.stream('client stub'),
    serial: sim.stream('serial work'),
    serverStub: sim.stream('server stub'),
    procedure: sim.stream('procedure'),
    clientReturn: sim.stream('client return'),
  }

  /** A call with its random parts, s, drawn when it is made. */
  const draw = () => ({
    number: made++,
    madeAt: sim.now,
    clientStub: p.clientStub.sample(streams.clientStub),
    serial: p.serialWork.sample(streams.serial),
    serverStub: p.serverStub.sample(streams.serverStub),
    procedure: p.procedure.sample(streams.procedure),
    clientReturn: p.clientReturn.sample(streams.clientReturn),
  })
  type Call = ReturnType<typeof draw>

  /** The client stub: the caller itself marshals the arguments. */
  function* make(): ProcessBody<Call> {
    const call = draw()
    yield* work(clientCpus, call.clientStub + costs.marshalArguments + costs.copy)
    return call
  }

  /** The rest of a call after the client stub, until the results arrive. `left` is called once the request is sent. */
  function* finish(call: Call, left?: () => void): ProcessBody {
    if (call.serial > 0) {
      using _alone = yield* alone.acquire()
      yield* work(clientCpus, call.serial)
    }
    const requested = yield* send(left)
    yield* work(serverCpus, call.serverStub + costs.serverData + call.procedure)
    const replying = sim.now
    yield* transmit(toClient, p.resultWords)
    seen.wireTime.record(requested + sim.now - replying)
    yield* sim.delay(p.latency)
    yield* work(clientCpus, call.clientReturn + costs.unmarshalResults)
    const took = sim.now - call.madeAt
    seen.meanCall.record(took)
    if (call.number === 0) seen.firstCall = took
  }

  /**
   * Delivers the request to the server's current port, which may take look-ups and rejected attempts.
   * @returns transmission time of the last attempt, s
   */
  function* send(left: (() => void) | undefined): ProcessBody<number> {
    for (;;) {
      const port = knownPort ?? (yield* lookUp())
      if (!p.cached && p.binding === 'portmapper') knownPort = undefined
      const requesting = sim.now
      yield* transmit(toServer, p.argumentWords)
      const transmission = sim.now - requesting
      left?.()
      left = undefined
      yield* sim.delay(p.latency)
      if (port === serverPort) return transmission
      yield* transmit(toClient, 0)
      yield* sim.delay(p.latency)
      if (knownPort === port) knownPort = undefined
    }
  }

  /** Asks the portmapper. */
  function* lookUp(): ProcessBody<number> {
    yield* transmit(toServer, 0)
    yield* sim.delay(p.latency)
    yield* sim.delay(p.lookupTime)
    lookups.increment()
    const port = serverPort
    yield* transmit(toClient, 0)
    yield* sim.delay(p.latency)
    knownPort = port
    return port
  }

  /** Waits until a message of `words` words has been transmitted. */
  function transmit(link: Link, words: number) {
    const done = sim.once('transmission')
    link.send(words * p.wordSize, () => done.succeed())
    return done
  }

  function* work(cpus: Resource, seconds: number): ProcessBody {
    if (seconds > 0) yield* cpus.serve(seconds)
  }

  return { seen, lookups, make, finish }
}
