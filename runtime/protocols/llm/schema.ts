import { type Fields, fieldsOf, listOf } from './prompt.ts'

const formats: Readonly<Record<string, string>> = {
  'date-time': '2026-01-01T00:00:00Z',
  date: '2026-01-01',
  time: '00:00:00Z',
  duration: 'PT1S',
  email: 'name@example.com',
  hostname: 'example.com',
  uri: 'https://example.com/',
  ipv4: '192.0.2.1',
  ipv6: '2001:db8::1',
  uuid: '00000000-0000-4000-8000-000000000000',
}

/** Bounds the value for a schema that has no finite one, or a huge one. */
const mostValues = 10_000
const deepest = 64

const numberOr = (value: unknown, usual: number): number => (typeof value === 'number' ? value : usual)

/** The number nearest to 1 within the bounds. */
function numberOf(schema: Fields, isWhole: boolean): number {
  const [above, below] = [
    numberOr(schema['exclusiveMinimum'], -Infinity),
    numberOr(schema['exclusiveMaximum'], Infinity),
  ]
  const low = Math.max(numberOr(schema['minimum'], -Infinity), above)
  const high = Math.min(numberOr(schema['maximum'], Infinity), below)
  const step = numberOr(schema['multipleOf'], 1)
  const near = Math.ceil(Math.min(Math.max(1, low), high) / step) * step
  const fits = (one: number): boolean =>
    one >= low && one <= high && one > above && one < below && (!isWhole || Number.isInteger(one))
  return [near, near + step, near - step].find(fits) ?? (low + high) / 2
}

/**
 * A small value that is valid by a JSON schema: it has all properties, one item in each list, and the first of all alternatives. A `pattern` is not followed.
 * @param freeText gives the strings that may be anything
 */
export function exampleOf(root: unknown, freeText: () => string): unknown {
  let values = 0
  /** @param within the references that are being followed. Once one recurs, only what is required is made. */
  function valueOf(given: unknown, within: readonly string[], isLeast: boolean): unknown {
    if (++values > mostValues || within.length > deepest) return null
    const schema = fieldsOf(given)
    const { $ref, anyOf, oneOf, allOf, properties, required, items, prefixItems, format } = schema
    const inner = (one: unknown): unknown => valueOf(one, within, isLeast)
    if (typeof $ref === 'string') {
      const target = $ref
        .split('/')
        .slice(1)
        .reduce((at, name) => fieldsOf(at)[name], root)
      return valueOf(target, [...within, $ref], isLeast || within.includes($ref))
    }
    if ('const' in schema) return schema['const']
    if (Array.isArray(schema['enum'])) return schema['enum'][0]
    const types = [schema['type'] ?? (properties ? 'object' : items ? 'array' : 'string')].flat()
    const options = listOf(anyOf ?? oneOf).map(fieldsOf)
    if (isLeast && (types.includes('null') || options.some(({ type }) => type === 'null'))) return null
    if (options.length > 0) return inner(options.find(({ type }) => type !== 'null'))
    if (Array.isArray(allOf))
      return allOf.map(inner).reduce((all, one) => (typeof one === 'object' ? { ...fieldsOf(all), ...one } : one), null)
    const type = types.find((one) => one !== 'null')
    switch (type) {
      case 'object': {
        const entries = Object.entries(fieldsOf(properties)).filter(
          ([name]) => !isLeast || listOf(required).includes(name),
        )
        return Object.fromEntries(entries.map(([name, one]) => [name, inner(one)]))
      }
      case 'array': {
        const first = listOf(prefixItems ?? items)
        const least = Math.max(numberOr(schema['minItems'], 0), first.length || (isLeast ? 0 : 1))
        const length = Math.min(least, numberOr(schema['maxItems'], mostValues), mostValues)
        return Array.from({ length }, (_, i) => inner(first[i] ?? items))
      }
      case 'string': {
        if (Object.hasOwn(formats, String(format))) return formats[String(format)]
        const [least, most] = [numberOr(schema['minLength'], 0), numberOr(schema['maxLength'], Infinity)]
        return least <= 1 && most === Infinity
          ? freeText()
          : 'text'.padEnd(Math.min(least, mostValues), 'x').slice(0, most)
      }
      case 'integer':
      case 'number':
        return numberOf(schema, type === 'integer')
      default:
        return type === 'boolean' ? true : null
    }
  }
  return valueOf(root, ['#'], false)
}
