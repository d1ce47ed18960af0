import { slo, takesSlo } from '../../../models/framework/model/latency-keys.ts'
import type { Parameters } from '../../../models/framework/parameters/parameter.ts'
import type { PartKind } from '../../../models/framework/systems/parts/part.ts'
import { noPreset, presetsOf } from '../../../models/framework/systems/parts/presets.ts'
import { codeKeys } from '../system/code-keys.ts'
import { choicesAmong, describedParameters, explained, type JsonSchema } from './schema-of-models.ts'
import { parametersUnder } from '../system/services.ts'

const call = {
  anyOf: [
    { type: 'string' },
    {
      type: 'object',
      anyOf: ['to', 'calls', 'together'].map((key) => ({ required: [key] })),
      properties: {
        to: { type: 'string', description: 'Name of the downstream part to call, or of its endpoint: catalog.get.' },
        calls: { description: 'A group of calls that are made in sequence.' },
        together: { description: 'A stage of calls that are made in parallel.' },
        timeout: { description: 'Time-out of the call, including its retries.' },
        times: { description: 'Number of times the call is made, in sequence, or a distribution such as poisson(5).' },
        size: {
          description: "Size of each request, or a distribution. Default: the size of the caller's own request.",
        },
        parallel: { description: 'Whether the repeats are made at once.' },
        exclusive: { description: 'Whether at most one of the calls of a group is made, each with its share.' },
        async: { description: 'Whether the caller goes on without waiting.' },
        share: { description: 'Fraction of jobs that make this call, such as 25%.' },
        optional: { description: 'Whether the job still succeeds if this call fails.' },
      },
      additionalProperties: false,
    },
  ],
}

/** The fraction of the requests for each endpoint. */
const mix = { type: 'object', additionalProperties: { type: ['string', 'number'], pattern: '^[0-9.]+ ?%?$' } }

function schemaOfClient(all: Parameters): JsonSchema {
  const parameters = parametersUnder('client.', all)
  if (Object.keys(parameters).length === 0) return {}
  const allOf = [describedParameters(parameters), choicesAmong(parameters)].map((properties) => ({ properties }))
  return {
    client: { description: 'How each copy calls others: time-outs, retries and balancing.', type: 'object', allOf },
  }
}

/** `like`, with the product of each preset. */
function schemaOfPresets(parameters: Parameters): JsonSchema {
  const presets = Object.entries(presetsOf(parameters)).map(([name, { product }]) => [name, product] as const)
  return presets.length === 0 ? {} : { like: explained([[noPreset, 'The defaults of the part itself'], ...presets]) }
}

function schemaByClass(parameters: Parameters, keys: readonly string[] = []): JsonSchema {
  const properties = describedParameters(Object.fromEntries(keys.map((key) => [key, parameters[key]!])))
  return keys.length === 0 ? {} : { byClass: { additionalProperties: { type: 'object', properties } } }
}

/** The keys of a box of code. */
function schemaOfCode({ parameters, byClass }: PartKind): JsonSchema {
  const keys = Object.entries(codeKeys).map(([key, [accepts, doc]]) => [
    key,
    { description: `${doc} Expects ${accepts}.` },
  ])
  return {
    if: { required: ['code'] },
    // oxlint-disable-next-line unicorn/no-thenable -- a word of JSON Schema
    then: {
      properties: {
        ...Object.fromEntries(keys),
        ...describedParameters(parameters),
        ...schemaByClass(parameters, byClass?.parameters),
      },
    },
  }
}

/**
 * The JSON Schema of a system: the kinds of parts and their parameters.
 * @param code the kind of a box of code
 */
export function schemaOfSystem(kinds: readonly PartKind[], code: PartKind): JsonSchema {
  return {
    type: 'object',
    description: 'The parts of a system, by name, and the calls between them; an alternative to "model".',
    additionalProperties: {
      // A text is a box of code in its short form.
      type: ['object', 'string'],
      anyOf: [{ required: ['part'] }, { required: ['code'] }],
      properties: {
        code: { type: 'string', description: codeKeys['code']![1] },
        part: {
          description: 'Kind of part, such as station, or path of a file with your own part.',
          anyOf: [explained(kinds.map(({ name, title }) => [name, title])), { pattern: '\\.m?[jt]s$' }],
        },
        calls: {
          description: 'Downstream part, or list of parts, that this part calls.',
          anyOf: [...call.anyOf, { type: 'array', items: call }, mix],
        },
        endpoints: {
          description:
            'Endpoints of a service or station, each with its work, delay and calls, such as { get: { work: 2ms } }.',
        },
        pools: { description: 'Connections that each copy of a service has to other parts, such as { redis: 10 }.' },
        zone: { description: 'The zone or zones of this part, or none. Default: all zones if it has copies.' },
        sql: {
          description:
            'SQL files that fill a real PostgreSQL in a station that code calls, such as [schema.sql, seed.sql]; or "empty".',
          anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' } }],
        },
        together: { description: 'Whether the calls are made in parallel instead of in sequence.', type: 'boolean' },
        copies: {
          description:
            'Number of replicas of this part, among which its caller must choose, as a balancer does; or per-caller, one for each copy of each caller.',
        },
        only: {
          description: 'Parameter overrides for individual copies, such as { 1: { work: 300ms } }.',
          type: 'object',
        },
        byClass: {
          description: 'Parameter overrides for classes of requests, such as { batch: { work: 300ms } }.',
          type: 'object',
        },
      },
      allOf: [
        ...kinds.map(({ name, parameters, metrics, refersTo = {}, byClass }) => ({
          if: { properties: { part: { const: name } }, required: ['part'] },
          // oxlint-disable-next-line unicorn/no-thenable -- a word of JSON Schema
          then: {
            allOf: [describedParameters, choicesAmong].map((schema) => ({
              properties: schema(parametersUnder('', parameters)),
            })),
            properties: {
              ...Object.fromEntries(
                Object.entries(refersTo).map(([word, { doc }]) => [word, { description: `The name of ${doc}.` }]),
              ),
              ...schemaOfPresets(parameters),
              ...schemaOfClient(parameters),
              ...(takesSlo({ parameters, metrics }) && describedParameters({ slo })),
              ...schemaByClass(parameters, byClass?.parameters),
            },
          },
        })),
        schemaOfCode(code),
      ],
    },
  }
}
