import type { Among } from '../../models/systems/parts/among.ts'
import type { Service } from '../../models/systems/calls/service.ts'
import { LlmServer } from '../../models/parts/llm-server/server.ts'

/** The hosts that the SDKs of language models call by default, with the name of a part that stands for each. */
const providers = new Map([
  ['api.openai.com', 'openai'],
  ['api.anthropic.com', 'anthropic'],
])

/** Whether a part is an `llm-server`, or passes its calls on to one. */
export function leadsToModel(called: Service): boolean {
  const reached = new Set([called])
  for (const service of reached) {
    if (service instanceof LlmServer) return true
    const { next, among } = service as { next?: Service; among?: Among }
    if (next !== undefined) reached.add(next)
    for (const member of among?.members ?? []) reached.add(member)
  }
  return false
}

/**
 * The part for the host of a provider of language models: the one of its name, else the only one, else the only one that leads to an `llm-server`.
 * @param services those that the box calls
 */
export function providerAt(host: string, services: readonly Service[]): Service | undefined {
  const provider = providers.get(host)
  if (provider === undefined) return undefined
  const choices = [
    services.filter(({ name }) => name.toLowerCase() === provider),
    services,
    services.filter(leadsToModel),
  ]
  return choices.find(({ length }) => length === 1)?.[0]
}

export const isProvider = (host: string): boolean => providers.has(host)
