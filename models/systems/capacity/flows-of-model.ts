import type { Model } from '../../contract/model/declaration.ts'
import type { System } from '../../contract/model/description.ts'
import { type FlowGraph, flowGraph } from './flow.ts'
import type { Values } from '../../contract/model/load.ts'
import type { SystemPart } from '../parts/system-parts.ts'

/** The parts cannot be a key of `Model`, since kinds of parts are defined in its terms. */
const partsBySystem = new WeakMap<System, readonly SystemPart[]>()

/** Notes the parts of a system that becomes a model. */
export const keepParts = (system: System, parts: readonly SystemPart[]): void => void partsBySystem.set(system, parts)

/** How jobs flow through the parts of a system. @param model made by `modelOfSystem` */
export const flowsOf = (model: Model, p: Values): FlowGraph => flowGraph(partsBySystem.get(model.system!)!, p)
