import { ValueProblem } from '../../models/contract/values/value-problem.ts'

/** An error in a study file. The message starts with `file:line:column` and ends with that line and a caret. */
export class StudyError extends Error {
  readonly file: string
  /** Counted from 1; 0 when the file as a whole is meant. */
  readonly line: number
  /** Counted from 1; 0 when the file as a whole is meant. */
  readonly column: number

  constructor(message: string, file: string, line = 0, column = 0) {
    super(message)
    this.name = 'StudyError'
    this.file = file
    this.line = line
    this.column = column
  }
}

/** Reads a value. @throws what `explain` makes of a `ValueProblem`, which knows no place */
export function explaining<T>(read: () => T, explain: (problem: ValueProblem) => Error): T {
  try {
    return read()
  } catch (problem) {
    throw problem instanceof ValueProblem ? explain(problem) : problem
  }
}
