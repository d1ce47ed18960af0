import type { Settings } from './parameters.ts'

/**
 * The virtual machine monitor.
 * @returns `run`, which gives the time, s, to execute a block of `length` instructions of which `sensitive` are privileged; and the blocks
 *   translated or compiled so far
 */
export function monitorOf(p: Settings) {
  const translated = new Set<number>()
  const executions = new Uint32Array(p.monitor === 'process' ? p.blocks : 0)

  /** Sensitive instructions trap to the monitor; all others run natively. */
  function traps(_: number, length: number, sensitive: number): number {
    return (length - sensitive) * p.instruction + sensitive * p.trap
  }

  /** A block is translated before its first execution, which replaces its sensitive instructions. */
  function translation(block: number, length: number, sensitive: number): number {
    const once = translated.has(block) ? 0 : p.blockLength * p.translate
    translated.add(block)
    return once + (length - sensitive) * p.instruction + sensitive * p.inlined
  }

  /** Bytecode is interpreted until it is hot enough to compile. */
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
