import { describe, expect, it } from 'vitest'
import { Draft, exampleOf } from './draft.ts'
import { Prompt } from './prompt.ts'

describe('the example of a schema', () => {
  const tree = {
    properties: { children: { items: { $ref: '#' } }, next: { anyOf: [{ $ref: '#' }, { type: 'null' }] } },
    required: ['children', 'next'],
  }
  const leaf = { children: [], next: null }

  it.each([
    [{ type: 'integer', exclusiveMinimum: 5 }, 6],
    [{ type: 'integer', maximum: -2.5 }, -3],
    [{ type: 'integer', minimum: 11, multipleOf: 5 }, 15],
    [{ type: 'number', exclusiveMinimum: 0, exclusiveMaximum: 1 }, 0.5],
    [{ type: ['null', 'string'], minLength: 6 }, 'textxx'],
    [{ type: 'string', maxLength: 2 }, 'te'],
    [{ type: 'array', items: { enum: ['a', 'b'] }, minItems: 2 }, ['a', 'a']],
    [{ type: 'array', prefixItems: [{ const: 1 }, { type: 'boolean' }] }, [1, true]],
    [{ $ref: '#/$defs/day', $defs: { day: { type: 'string', format: 'date' } } }, '2026-01-01'],
    [{ allOf: [{ properties: { a: { const: 1 } } }, { properties: { b: {} } }] }, { a: 1, b: 'free' }],
    [tree, { children: [leaf], next: leaf }],
    [{ $ref: '#' }, null],
  ])('%j is %j', (schema, value) => {
    expect(exampleOf(schema, () => 'free')).toEqual(value)
  })
})

describe('an answer', () => {
  const question = { prompt: new Prompt(), schema: { properties: { a: { type: 'string' }, b: { type: 'integer' } } } }

  it('in JSON has the generated length', () => {
    const { text } = new Draft(question, {}, '1', 1).finish(50, false)
    expect([text.length, JSON.parse(text)]).toEqual([200, { a: expect.any(String), b: 1 }])
  })

  it.each([1, 2, 50])('in JSON is valid when it is streamed in %i tokens', (output) => {
    const draft = new Draft(question, {}, '1', 1)
    const pieces = Array.from({ length: output }, (_, i) => draft.upTo(i + 1))
    const { piece, text } = draft.finish(output, false)
    expect(pieces.join('') + piece).toBe(text)
    expect(JSON.parse(text)).toMatchObject({ b: 1 })
  })

  it('that is declared is cut only if it is longer than the limit', () => {
    const cutAt = (limit: number): object => new Draft(question, { text: '12345678' }, '1', 1).finish(limit, true)
    expect([cutAt(2), cutAt(1)]).toMatchObject([
      { text: '12345678', isCut: false },
      { text: '1234', isCut: true },
    ])
  })
})
