import type { Settings } from './parameters.ts'

/**
 * What runs a program.
 * @returns `run`, which says how long an execution of a piece of code takes, s, of `length` instructions of which `sensitive` are
 *   not for a guest; and the pieces that were translated or compiled so far
 */
export function monitorOf(p: Settings) {
  const translated = new Set<number>()
  const executions = new Uint32Array(p.monitor === 'process' ? p.blocks : 0)

  /** Sensitive instructions go to the monitor, all others to the processor. */
  function traps(_: number, length: number, sensitive: number): number {
    return (length - sensitive) * p.instruction + sensitive * p.trap
  }

  /** Code is translated before it runs for the first time, and has no sensitive instructions any more. */
  function translation(block: number, length: number, sensitive: number): number {
    const once = translated.has(block) ? 0 : p.blockLength * p.translate
    translated.add(block)
    return once + (length - sensitive) * p.instruction + sensitive * p.inlined
  }

  /** Code for a machine that does not exist is interpreted, until it has run so often that to compile it pays. */
  function processMachine(block: number, length: number): number {
    const before = executions[block]!++
    const native = length * p.instruction
    if (before < p.threshold) return native * p.interpreted
    if (before > p.threshold) return native * p.compiled
    translated.add(block)
    return p.blockLength * p.translate + native * p.compiled
  }

  return { run: { traps, translation, process: processMachine }[p.monitor], translated }
}
