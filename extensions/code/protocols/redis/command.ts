import type { Client } from './server.ts'
import type { Type } from './database.ts'
import { error, type Reply, ReplyError, status } from './resp.ts'

/** What a blocking command returns when it has to wait. */
export class Blocked {
  /** It waits until one of these keys holds a value of this `type`. */
  readonly keys: readonly string[]
  readonly type: Type
  /** s; 0: for ever. */
  readonly timeout: number
  /** Its reply in a transaction, where nothing blocks. */
  readonly instead: Reply
  /** Tries again, for a command that cannot just be repeated: `$` of XREAD means the last ID when it began to wait. */
  readonly resume: Run | undefined

  constructor(keys: readonly string[], type: Type, timeout: number, instead: Reply, resume?: Run) {
    this.keys = keys
    this.type = type
    this.timeout = timeout
    this.instead = instead
    this.resume = resume
  }
}

/** The words after the name of a command. Only as many as its `least` are certain to be there. */
export type Words = readonly [string, string, string, string, string, ...string[]]
export type Run = (client: Client, words: Words) => Reply | Blocked

export interface Command {
  /** Reads and writes are jobs of the part. The others concern only the connection. */
  readonly kind: 'read' | 'write' | 'connection'
  /** Numbers of words after its name. */
  readonly least: number
  readonly most: number
  readonly run: Run
}

/** By name in lower case; a subcommand is `client|setname`. */
export type Commands = Readonly<Record<string, Command>>

function ofKind(kind: Command['kind']): (least: number, most: number, run: Run) => Command {
  return (least, most, run) => ({ kind, least, most, run })
}

/** These three define a command from the least and the most arguments that it takes, and its implementation. */
export const reads = ofKind('read')
export const writes = ofKind('write')
export const ofConnection = ofKind('connection')
export const many = Infinity

/** Ends a command with an error reply. */
export function reject(message: string): never {
  throw new ReplyError(`ERR ${message}`)
}

export const syntaxError = (): never => reject('syntax error')
export const wrongCount = (name: string): never => reject(`wrong number of arguments for '${name}' command`)

/** A command with its arguments. */
export interface Call {
  /** As in the table of commands. */
  readonly name: string
  readonly command: Command
  readonly words: readonly string[]
}

const neverQueued = new Set(['multi', 'exec', 'discard', 'watch', 'quit', 'reset'])
const forSubscribers = /^(p?(un)?subscribe|ping|quit|reset)$/
const queued = status('QUEUED')

/** Runs a command, or queues it in the open transaction. */
export function execute(client: Client, call: Call): Reply | Blocked {
  const { name, command, words } = call
  try {
    if (words.length < command.least || words.length > command.most) wrongCount(name)
    if (client.isSubscriberOnly && !forSubscribers.test(name))
      reject(
        `Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
      )
  } catch (thrown) {
    return client.refuse((thrown as ReplyError).message)
  }
  if (client.transaction === undefined || neverQueued.has(name)) return run(client, call)
  client.transaction.commands.push(() => {
    const reply = run(client, call)
    return reply instanceof Blocked ? reply.instead : reply
  })
  return queued
}

function run(client: Client, { command, words }: Call): Reply | Blocked {
  try {
    return command.run(client, words as Words)
  } catch (thrown) {
    if (thrown instanceof ReplyError) return error(thrown.message)
    throw thrown
  }
}
