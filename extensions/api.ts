/**
 * Experiments from a program, a notebook or a test: `meanwhile/experiments`. Browsers get `on-page.ts`.
 * @module
 */
export * from '../experiments/api/index.ts'
export { plan, type PlanQuestion } from './capacity/api.ts'
export type { PlanAnswer, SizesAnswer } from './capacity/plan/plan-answer.ts'
export { rare, type RareOptions } from './rare/api.ts'
export type { RareAnswer, RareValue } from './rare/run/answer.ts'
