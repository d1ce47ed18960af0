import type { ProcessBody, Simulation } from '../../../../engine/index.ts'
import type { Job } from '../../../../models/framework/systems/calls/job.ts'
import type { Outcome } from '../../../../models/framework/systems/calls/service.ts'
import { Line } from '../../../../models/algorithms/queue/line.ts'
import { breaksConnection } from '../../network/hosts.ts'
import { keyOf } from '../../network/message.ts'
import type { Connection, Session } from '../../network/part-server.ts'
import type { CodeProcess } from '../../node/code-process.ts'
import type { Route } from '../route.ts'
import type { CodeBundle } from '../../bundle/bundle.ts'
import { scriptName, stackHere } from '../../bundle/places.ts'
import { CodeError, thrownText } from '../../node/code-error.ts'
import { Client, type Server } from './server.ts'
import { Blocked, type Call, execute, many, writes } from './command.ts'
import { callOf } from './commands/index.ts'
import { firstStream } from './commands/streams.ts'
import { ScriptRefused } from './lua/engine.ts'
import { CommandReader, encode, error, map, nullArray, type Reply } from './resp.ts'

/** The index of the first key among the arguments, for commands whose first argument is not a key. */
const keyPlaces = new Map(
  Object.entries({ lmpop: 1, blmpop: 2, eval: 2, evalsha: 2, eval_ro: 2, evalsha_ro: 2, fcall: 2 }),
)
/** Commands that are simulated only if `respond` declares no reply: those of scripts and streams. */
const declarable = /^(eval|script|x)/
const nothing = (): void => {}
/** Bytes of a command in RESP: `*N\r\n`, and `$LENGTH\r\nWORD\r\n` for each word. */
const sizeOf = (words: readonly string[]): number =>
  words.reduce((sum, { length }) => sum + length + String(length).length + 5, String(words.length).length + 3)

/**
 * The server's end of one connection. Commands go to the part as they come, so that a pipeline takes one round trip. Jobs can overtake each other and
 * bytes in TCP cannot: a command takes effect when it and all before it have been served, and replies keep that order.
 */
export class RedisSession implements Session {
  private readonly connection: Connection
  private readonly host: CodeProcess
  private readonly route: Route
  private readonly client: Client
  private readonly reader = new CommandReader()
  /** Commands that have yet to take effect, and replies that the client has yet to get. */
  private inbox = new Line<Exchange>()
  private outbox = new Line<Exchange>()
  /** Set while the first command of the inbox blocks; ends its wait. */
  private unblock: (() => void) | undefined = undefined
  /** `cut`: the server has crashed, and the client does not know yet. */
  private state: 'open' | 'cut' | 'closed' = 'open'
  /**
   * What this connection has added to `host.waits`: 1 while the client can expect a reply, a message or a reset, else
   * 0.
   */
  private waits = 0

  constructor(connection: Connection, route: Route, server: Server) {
    this.connection = connection
    this.host = connection.hosts.host
    this.route = route
    this.client = new Client(server, (text) => this.push(text))
    for (const gate of route.gates) gate.onCrash.add(this.crashed)
    if (route.outage !== undefined) this.crashed()
  }

  receive(bytes: Buffer): void {
    if (this.state !== 'open') return
    const commands = this.reader.read(bytes)
    if (commands === undefined) return this.reset()
    for (const words of commands) {
      const exchange = new Exchange(this.host.request)
      const call = callOf(words)
      this.inbox.push(exchange)
      if (call !== undefined && !declarable.test(call.name)) this.send(exchange, call, sizeOf(words))
      else declare(this.connection, words, call, (chosen) => this.send(exchange, chosen, sizeOf(words)))
    }
    this.countWaits()
  }

  /** Commands on their way still take effect. One that blocks is given up, and takes nothing from its list. */
  close(): void {
    if (this.state === 'closed') return
    this.state = 'closed'
    for (const { job } of [...this.inbox, ...this.outbox]) if (job !== undefined) job.isOver = true
    this.outbox = new Line()
    if (this.unblock !== undefined) this.dropCommands()
    this.flush()
  }

  private dropCommands(): void {
    this.inbox = new Line()
    this.unblock?.()
    this.unblock = undefined
  }

  private send(exchange: Exchange, call: Call, size: number): void {
    const { hosts, service } = this.connection
    const { name, command, words } = call
    exchange.call = call
    if (command.kind === 'connection')
      return this.host.outside(() => this.host.sim.begin(this.roundTrip(exchange, size), undefined))
    const key = words[name.startsWith('xread') ? firstStream(words) : (keyPlaces.get(name) ?? 0)] ?? ''
    const text = this.host.isTraced ? `${name.toUpperCase().replace('|', ' ')} ${key.slice(0, 80)}`.trim() : ''
    const part = { name: service.name, inside: 0, call: (job: Job) => this.visit(exchange, job) }
    const partCall = { text, key: keyOf(key), write: command.kind === 'write', size }
    exchange.job = hosts.call(part, partCall, nothing, exchange.request)
  }

  /** Runs outside the code, and so also after its process has ended. */
  private *visit(exchange: Exchange, job: Job): ProcessBody<Outcome> {
    job.served = () => this.settle(exchange, 'served')
    const outcome = yield* this.connection.service.call(job)
    if (outcome === undefined || !breaksConnection(outcome.reason)) {
      this.settle(exchange, outcome === undefined ? 'served' : { error: `ERR ${outcome.reason} at ${outcome.part}` })
      this.arrive(exchange)
    } else {
      this.reset()
      this.settle(exchange, 'lost')
    }
    return outcome
  }

  /** A command that concerns only the connection is no job: it takes just the time of the network. */
  private *roundTrip(exchange: Exchange, size: number): ProcessBody<void> {
    yield* this.route.carry('there', size)
    this.settle(exchange, 'served')
    yield* this.wayBack(exchange)
  }

  private *wayBack(exchange: Exchange): ProcessBody<void> {
    yield* this.route.carry('back', exchange.reply.length)
    this.arrive(exchange)
  }

  private settle(exchange: Exchange, fate: Exchange['fate']): void {
    exchange.fate ??= fate
    this.advance()
  }

  /** Executes the commands at the head of the inbox whose fate is known, until one blocks. */
  private advance(): void {
    const { client } = this
    while (this.inbox.head?.fate !== undefined && this.unblock === undefined) {
      const { call, fate } = this.inbox.head
      const reply = fate === 'served' ? this.execute(call!) : fate === 'lost' ? null : client.refuse(fate.error)
      if (fate === 'lost' || (reply instanceof Blocked && this.state !== 'open')) this.dropCommands()
      else if (reply instanceof Blocked) this.unblock = block(this.host.sim, client, call!, reply, this.unblocked)
      else this.answer(reply)
      client.server.serveWaiters()
    }
    this.flush()
  }

  /** A script that cannot be simulated gets no reply, and ends the run. */
  private execute(call: Call): Reply | Blocked {
    try {
      return execute(this.client, call)
    } catch (thrown) {
      if (!(thrown instanceof ScriptRefused)) throw thrown
      const { name, bundle, sim } = this.host
      const part = this.connection.service.name
      const remedy = `${thrown.remedy}, or ${declaring(part, 'EVAL')}`
      const message = `${name} (${bundle.entry}) sends ${part} a Lua script that ${thrown.message}. ${remedy}.`
      // In an event of its own, the error is not taken for one of the part.
      sim.schedule(0, () => {
        throw new CodeError(message)
      })
      return new Blocked([], 'string', 0, null)
    }
  }

  /** Replies to the first command of the inbox. */
  private answer(reply: Reply): void {
    const exchange = this.inbox.shift()!
    exchange.reply = encode(reply, this.client.isResp3)
    if (this.state === 'open') this.outbox.push(exchange)
  }

  private readonly unblocked = (reply: Reply): void => {
    const { sim } = this.host
    const exchange = this.inbox.head!
    this.unblock = undefined
    this.answer(reply)
    exchange.trips++
    sim.begin(this.wayBack(exchange), undefined)
    // Other blocked clients come before the next commands of this one.
    if (this.inbox.length > 0) sim.schedule(0, () => this.advance())
  }

  private push(text: string): void {
    if (this.state !== 'open') return
    const exchange = new Exchange(undefined)
    exchange.reply = text
    this.outbox.push(exchange)
    this.host.sim.begin(this.wayBack(exchange), undefined)
  }

  private arrive(exchange: Exchange): void {
    exchange.trips--
    this.flush()
  }

  private flush(): void {
    const { client: socket } = this.connection
    while (this.outbox.head?.trips === 0) {
      const { request, reply, call } = this.outbox.shift()!
      this.host.enter(request, () => socket.receive(Buffer.from(reply, 'latin1')))
      if (call?.name !== 'quit') continue
      socket.finish()
      this.close()
    }
    this.countWaits()
    if (this.state !== 'closed' || this.inbox.length > 0) return
    this.client.leave()
    for (const gate of this.route.gates) gate.onCrash.delete(this.crashed)
  }

  private countWaits(): void {
    const isBusy = this.state === 'cut' || this.inbox.length + this.outbox.length + this.client.subscribed > 0
    const waits = Number(isBusy && this.state !== 'closed')
    this.host.waits += waits - this.waits
    this.waits = waits
  }

  private reset(): void {
    if (this.state !== 'closed') this.connection.client.reset()
    this.close()
  }

  /** After a silent crash, the client is told only when the server is back. */
  private readonly crashed = (): void => {
    const { outage } = this.route
    this.dropCommands()
    this.outbox = new Line()
    this.client.leave()
    if (this.state === 'closed' || !outage!.isSilent) return this.reset()
    this.state = 'cut'
    this.countWaits()
    this.host.outside(() => this.host.sim.begin(this.route.restart(), { ended: () => this.reset() }))
  }
}

/** A command from its sending to its reply, or a pushed message. */
class Exchange {
  /** On whose behalf the code reads the reply. */
  readonly request: Job | undefined
  /** Undefined for a pushed message, and until `respond` has given the reply to a command that is not simulated. */
  call: Call | undefined = undefined
  /** The job that the command is at the part; undefined if it concerns only the connection. */
  job: Job | undefined = undefined
  /** What has become of the command: undefined while it is on its way or waits at the part. */
  fate: 'served' | 'lost' | { readonly error: string } | undefined = undefined
  /** The reply, encoded in RESP. */
  reply = ''
  /** Trips through the network that its reply still waits for. */
  trips = 1

  constructor(request: Job | undefined) {
    this.request = request
  }
}

/**
 * Lets a command wait until one of its keys has something for it, or until its time-out.
 * @returns a function that gives up the wait
 */
function block(
  sim: Simulation,
  client: Client,
  call: Call,
  { keys, type, timeout, resume }: Blocked,
  onReply: (reply: Reply) => void,
): () => void {
  const { waiters } = client.db
  const giveUp = (): void => {
    if (timer !== undefined) sim.cancel(timer)
    for (const key of keys) waiters.remove(key, waiter)
  }
  const end = (reply: Reply | Blocked): void => {
    if (reply instanceof Blocked) return
    giveUp()
    onReply(reply)
  }
  const again = resume ? { ...call, command: { ...call.command, run: resume } } : call
  const waiter = { type, retry: () => end(execute(client, again)) }
  const timer = timeout > 0 ? sim.schedule(timeout, () => end(nullArray)) : undefined
  for (const key of keys) waiters.add(key, waiter)
  return giveUp
}

const withSubcommands = /^(acl|client|cluster|command|config|function|memory|object|pubsub|script|xgroup|xinfo)$/i
/** What to do instead, by family of commands. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/^(FCALL|FUNCTION)/, 'There are no functions: send the script with EVAL'],
  [
    /^(CLUSTER|SENTINEL|READONLY|SSUBSCRIBE|SPUBLISH)/,
    'A part is a single server: connect without cluster or sentinel',
  ],
]

const declaring = (part: string, command: string): string =>
  `declare its reply in the box: respond: { ${part}: { "${command}*": REPLY } }`

const decoded = (word: string): string => Buffer.from(word, 'latin1').toString()
const encoded = (value: string | Uint8Array): string => Buffer.from(value).toString('latin1')

function replyOf(value: unknown): Reply {
  if (value === null || value === undefined) return null
  if (typeof value === 'boolean' || Number.isSafeInteger(value)) return Number(value)
  if (typeof value !== 'object') return encoded(String(value))
  if (value instanceof Uint8Array) return encoded(value)
  if (value instanceof Error) return error(encoded(value.message))
  if (Array.isArray(value)) return value.map(replyOf)
  return map(Object.entries(value).map(([name, one]) => [encoded(name), replyOf(one)]))
}

/**
 * Makes up stack frames for the lines of the bundle that seem to call a command, so that an error can point to one. The
 * real stack rarely shows the call, because client libraries send most commands later.
 */
function framesCalling(bundle: CodeBundle, method: string): string {
  const call = new RegExp(`\\.${method.replaceAll(/\W/g, '')}\\(|\\([['"]+${method.replaceAll(/\W/g, '.')}['"]`, 'i')
  return bundle.text
    .split('\n')
    .flatMap((line, i) => (call.test(line) ? [`${scriptName(bundle)}:${i + 1}:${line.search(call) + 1}`] : []))
    .join('\n')
}

/**
 * Asks the box's `respond` for the reply to a command. The run ends if it has none, and the command is not simulated.
 * @param chosen gets a write that changes nothing and has that reply, or else `simulated`
 */
function declare(
  { hosts: { host }, answers, service }: Connection,
  words: readonly string[],
  simulated: Call | undefined,
  chosen: (call: Call) => void,
): void {
  const [first, ...rest] = words.map(decoded) as [string, ...string[]]
  const command = first.toUpperCase()
  const name = withSubcommands.test(command) ? `${command} ${rest[0]?.toUpperCase() ?? ''}`.trim() : command
  const stack = simulated ? '' : stackHere()
  const take = (value: unknown): void => {
    if (value !== undefined)
      return chosen({
        name: name.toLowerCase(),
        command: writes(0, many, () => replyOf(value)),
        words: words.slice(name === command ? 1 : 2),
      })
    if (simulated !== undefined) return chosen(simulated)
    const instead = remedies.find(([family]) => family.test(name))?.[1] ?? 'Use another command'
    host.fail(
      `sends ${name} to ${service.name}, a Redis command that is not simulated`,
      `${instead}, or ${declaring(service.name, name)}`,
      `${stack}\n${framesCalling(host.bundle, name)}`,
    )
  }
  const failed = (thrown: unknown): void =>
    void host.fail(
      `has a "respond" that fails for ${name}: ${thrownText(thrown)}`,
      'Return an Error for an error reply',
      (thrown as Error | undefined)?.stack,
    )
  try {
    const answer = answers.of(service.name, [command, ...rest].join(' '), () => ({ command, args: rest }))
    // Without a promise in between, the jobs of a pipeline keep their order.
    if (answer === undefined) take(undefined)
    else Promise.resolve(answer).then(take, failed)
  } catch (thrown) {
    failed(thrown)
  }
}
