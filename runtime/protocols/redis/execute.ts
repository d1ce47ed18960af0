import type { Client } from './client.ts'
import { Blocked, type Command, reject, type Words, wrongCount } from './command.ts'
import { error, type Reply, ReplyError, status } from './resp.ts'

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
    if (client.onlyListens && !forSubscribers.test(name))
      reject(
        `Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
      )
  } catch (thrown) {
    return client.turnAway((thrown as ReplyError).message)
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
