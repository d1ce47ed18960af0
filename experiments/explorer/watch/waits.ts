import { Resource, type Simulation, type TracedEvent } from '../../../engine/index.ts'
import type { ProcessShown } from '../protocol.ts'

/** Processes that are listed. */
const mostListed = 200

/** The processes there are, the one that was asked for among them, and what each waits for. */
export function processesShown(sim: Simulation, asked: string | undefined): ProcessShown[] {
  const all = sim.processes
  const found = all.slice(0, mostListed)
  const one = all.find(({ name }) => name === asked)
  if (one !== undefined && !found.includes(one)) found.push(one)
  return found.map(({ name, waitsFor }) => {
    const shown = { name, waitsFor: readable(waitsFor) }
    return name === asked ? { ...shown, ...ahead(sim, name) } : shown
  })
}

/** Who has to go on before a process can: those who hold the servers that it wants, or the process that it waits for. */
function ahead(sim: Simulation, name: string): Pick<ProcessShown, 'place' | 'heldUpBy'> {
  const awaited = sim.awaitedBy(name)
  if (awaited === undefined) return {}
  if (!(awaited instanceof Resource)) return { heldUpBy: [awaited.name] }
  const place = awaited.waitingRequests().findIndex(({ process }) => process === name)
  return {
    heldUpBy: awaited.holders().map(({ process }) => process),
    ...(place >= 0 && { place: { is: place + 1, of: awaited.queueLength } }),
  }
}

/** Processes of one event that are named. */
const mostNamed = 3

/** What somebody waits for, with no more digits than can be read. */
function readable(wait: string): string {
  const digits = /\d+\.\d{5,}(?:e-?\d+)?/g
  return wait.replaceAll(digits, (number) => String(Number(Number(number).toPrecision(6))))
}

/** An event in words: who went on, and what each waits for now. */
export function eventInWords({ label, processes }: TracedEvent): string {
  if (processes.length === 0) return label
  const words = processes
    .slice(0, mostNamed)
    .map((process) => (process.done ? `${process.name} ends` : `${process.name}: ${readable(process.describeWait())}`))
  const others = processes.length - mostNamed
  return words.join('; ') + (others > 0 ? `; and ${others} more` : '')
}
