/**
 * Your own code in simulated time: `meanwhile/code`.
 * @module
 */
import type { CodeRun, CodeTest } from './code-test.ts'

export { type CodeBox, codePart } from '../box/code-part.ts'
export type { CodeRequest } from '../box/handlers.ts'
export type { CodeEvent } from '../node/trace.ts'
export { type CodeRun, type CodeTest, type Expectation, type LogLine, SeedFailed } from './code-test.ts'

/**
 * Tests a system with code in many seeds, from any test runner. The code is bundled once, and runs in a child process, out of reach of fake timers and mocks.
 * @example
 * await simulateCode({
 *   system: './shop.yaml',
 *   faults: [{ kind: 'slow', part: 'database', by: 10, at: '2s', for: '3s' }],
 *   seeds: 200,
 *   expect: 'clients.success > 99%',
 * })
 * @returns the runs, in the order of their seeds
 * @throws {SeedFailed} for the first seed that misses an expectation, or whose run the code ends
 * @throws if an option or the study cannot be used
 */
export async function simulateCode(test: CodeTest): Promise<CodeRun[]> {
  // Loaded on demand, because every run with code imports this module and only tests need the runner.
  const { runSeeds } = await import('./simulate-code.ts')
  return await runSeeds(test)
}
