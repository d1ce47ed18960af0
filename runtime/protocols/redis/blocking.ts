import type { Simulation } from '../../../engine/index.ts'
import type { Client } from './client.ts'
import { Blocked } from './command.ts'
import { type Call, execute } from './execute.ts'
import { nullArray, type Reply } from './resp.ts'

/**
 * Lets a command wait until one of its keys has something for it, or until its time-out.
 * @returns a function that gives up the wait
 */
export function block(
  sim: Simulation,
  client: Client,
  call: Call,
  { keys, type, timeout }: Blocked,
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
  const waiter = { type, retry: () => end(execute(client, call)) }
  const timer = timeout > 0 ? sim.schedule(timeout, () => end(nullArray)) : undefined
  for (const key of keys) waiters.add(key, waiter)
  return giveUp
}
