/**
 * The Redis commands that are simulated, in one table for each group of the Redis documentation. This file joins the
 * tables. To add a command, add it to the table of its group. Commands take no simulated time here: their time is that
 * of the job which `../session.ts` sends to the part.
 * @module
 */
import type { Call, Command } from '../command.ts'
import { channels } from './channels.ts'
import { connection } from './connection.ts'
import { consumerGroups } from './consumer-groups.ts'
import { hashes } from './hashes.ts'
import { keys } from './keys.ts'
import { lists } from './lists.ts'
import { ranges, sortedSets } from './sorted-sets.ts'
import { scripts } from './scripts.ts'
import { sets } from './sets.ts'
import { streams } from './streams.ts'
import { strings } from './strings.ts'
import { transactions } from './transactions.ts'

/** @source https://redis.io/docs/latest/commands/ */
export const commands: ReadonlyMap<string, Command> = new Map(
  [
    strings,
    keys,
    hashes,
    lists,
    sets,
    sortedSets,
    ranges,
    streams,
    consumerGroups,
    scripts(callOf),
    channels,
    transactions,
    connection,
  ].flatMap((table) => Object.entries(table)),
)

/**
 * @param words as the client has sent them
 * @returns undefined for a command that is not simulated
 */
export function callOf(words: readonly string[]): Call | undefined {
  const first = words[0]!.toLowerCase()
  const name = commands.has(first) ? first : `${first}|${words[1]?.toLowerCase()}`
  const command = commands.get(name)
  return command && { name, command, words: words.slice(name === first ? 1 : 2) }
}
