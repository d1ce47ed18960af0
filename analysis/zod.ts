/**
 * What is used of zod. The build puts it into this one file: all of it is a hundred modules, which would take as long to load as
 * the rest of a command.
 * @module
 */
export {
  array,
  boolean,
  custom,
  discriminatedUnion,
  enum,
  int,
  literal,
  number,
  optional,
  record,
  strictObject,
  string,
  toJSONSchema,
  union,
  unknown,
} from 'zod'
export type { core, infer, input, ZodSafeParseResult } from 'zod'
