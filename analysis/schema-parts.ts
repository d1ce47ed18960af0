import * as z from 'zod'

// Every schema carries as its error the noun phrase that goes behind "expected".

/** Some text that is not empty. */
export const text = (expected: string) => z.string({ error: expected }).min(1, { error: expected })
/** One of a few words. */
export const oneOf = <const T extends readonly [string, ...string[]]>(values: T) =>
  z.enum(values, { error: `one of ${values.join(', ')}` })
/** A value of a parameter as it is written in a file. */
export const scalar = (expected: string) => z.union([z.string(), z.number(), z.boolean()], { error: expected })
