/** The types of the values that a program gives to the parameters of a model. */
import type { Law } from '../../../engine/index.ts'
import type { FieldName, NetworkParameter, PolicyName, WorkloadName } from './names.ts'
import type { Parameter } from '../parameters/parameter.ts'
import type { PassedPolicy, Policy } from './policy/policy.ts'
import type { ClassValues } from '../parameters/by-class.ts'

/** What `parse` accepts for a parameter that `build` receives as `T`, or `Other` if `T` does not tell. */
type Accepted<T, Other> = string extends T
  ? Other
  : T extends string
    ? T | (T extends `${infer Unquoted extends number | boolean}` ? Unquoted : never)
    : T extends number | Law
      ? number | string
      : T extends boolean
        ? boolean | string
        : T extends Policy<any, any>
          ? string
          : Other

/** A value for the parameter `P`, or `Other` where its type does not tell. */
export type ValueFor<P, Other> =
  | (P extends Parameter<infer T> ? Accepted<T, Other> : never)
  | PassedPolicy<P>
  | (P extends Parameter<ClassValues> ? Readonly<Record<string, Readonly<Record<string, number | string>>>> : never)

/**
 * `Own`, with or without the parameters of a network, fields, those of a policy and the names `Free`.
 * An interface has no index signature, so it needs the first form.
 */
export type WithAdded<Own, P, Value, Free extends string = never> =
  | Own
  | (Own & { readonly [K in NetworkParameter | FieldName | WorkloadName<P>]?: Value } & {
      readonly [K in PolicyName<P> | Free]?: any
    })
