import * as z from 'zod'

// Every schema carries as its error the noun phrase that goes behind "expected".

type Schema = z.core.$ZodType

/**
 * A key that may be left out.
 * @param doc what an editor shows
 */
export const optional = <S extends Schema>(doc: string, schema: S) => z.optional(schema).describe(doc)
/** A map with these keys and no others. */
export const keys = <S extends z.core.$ZodLooseShape>(error: string, shape: S) => z.strictObject(shape, { error })
/** A map from any names. */
export const mapOf = <S extends Schema>(error: string, value: S) => z.record(z.string(), value, { error })
export const listOf = <S extends Schema>(error: string, item: S) => z.array(item, { error })
export const either = <const S extends readonly Schema[]>(error: string, ...forms: S) => z.union(forms, { error })
/** A number, or a text with a unit. */
export const quantity = (error: string) => either(error, z.string(), z.number())
export const integer = (error: string, least = 1, most = Number.MAX_SAFE_INTEGER) =>
  z.int({ error }).min(least, { error }).max(most, { error })
