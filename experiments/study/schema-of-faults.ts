import { partFaultKinds } from '../../models/contract/faults/part-faults.ts'
import { explained, type JsonSchema } from './schema-of-models.ts'

/** What the JSON Schema says of the faults of a system. */
export function schemaOfFaults(): JsonSchema {
  const kinds = Object.entries(partFaultKinds)
  return {
    description: 'Faults to inject into the parts of a system, and when they occur.',
    type: 'array',
    items: {
      type: 'object',
      required: ['kind'],
      properties: {
        kind: { description: 'Type of fault to inject.', ...explained(kinds.map(([kind, { doc }]) => [kind, doc])) },
        part: { description: 'Part that the fault affects: web means all copies, web.3 one copy.', type: 'string' },
      },
      allOf: kinds.map(([kind, { must, may }]) => ({
        if: { properties: { kind: { const: kind } }, required: ['kind'] },
        // oxlint-disable-next-line unicorn/no-thenable -- a word of JSON Schema
        then: { properties: Object.fromEntries([...must, ...may].map((field) => [field, {}])) },
      })),
    },
  }
}
