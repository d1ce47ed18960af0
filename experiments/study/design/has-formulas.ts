import type { Model } from '../../../models/definition.ts'

/** Whether a model is a system that is solved by formula: not one with its own `theory`. A page asks before it loads the solvers. */
export const hasFormulas = ({ system, theory }: Model): boolean => system !== undefined && theory === undefined
