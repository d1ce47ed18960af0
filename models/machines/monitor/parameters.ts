import { amount, choice, count, duration, type Resolved, share } from '../../framework/model/definition.ts'

export const parameters = {
  monitor: choice(['traps', 'translation', 'process'], {
    default: 'process',
    doc: 'Virtualisation technique: trap-and-emulate; binary translation; or a process VM that interprets code and compiles hot blocks (JIT).',
  }),
  length: count(10_000_000, 'instructions', 'Total number of instructions that the program executes.', { max: 1e12 }),
  instruction: duration('1ns', 'Native execution time of an instruction, c.', { above: 0 }),
  sensitive: share(0.001, 'Fraction of instructions that are sensitive (privileged), f; they are evenly spaced.'),
  trap: duration('1us', 'Time to trap and emulate a privileged instruction; used only if monitor = traps.'),
  inlined: duration('50ns', 'Time to run the code that binary translation substitutes for a privileged instruction.'),
  blocks: count(100, 'blocks', 'Number of code blocks in the program.', { max: 10_000_000 }),
  blockLength: count(1000, 'instructions', 'Number of instructions per code block.'),
  popularity: amount(1, '1', 'Zipf exponent of how often each code block runs; 0: all equally often.'),
  translate: duration('50ns', 'One-off time per instruction to translate or compile code.'),
  interpreted: amount(20, '1', 'Slowdown of interpreted code relative to native code, in a process VM.', {
    above: 0,
  }),
  compiled: amount(1.2, '1', 'Slowdown of JIT-compiled code relative to native code, in a process VM.', { above: 0 }),
  threshold: count(
    10,
    'executions',
    'Number of executions after which a code block is JIT-compiled (unlimited: never); used only if monitor = process.',
    { min: 0, unlimited: true },
  ),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  trap: { monitor: 'traps' },
  inlined: { monitor: 'translation' },
  interpreted: { monitor: 'process' },
  compiled: { monitor: 'process' },
  threshold: { monitor: 'process' },
  blocks: { monitor: { not: 'traps' } },
  popularity: { monitor: { not: 'traps' } },
  translate: { monitor: { not: 'traps' } },
}
