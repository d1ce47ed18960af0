/** The option `respond` as a table: for each called part, response bodies by request pattern (`*` matches any text). */
export type AnswerTable = Readonly<Record<string, Readonly<Record<string, unknown>>>>

/**
 * Looks up the body of a response to the user's code. Simulated parts decide only the duration and outcome of a call,
 * so the study declares the content under `respond`: as a table, or as a module with one function per part.
 */
export class Answers {
  /** The exports of a module given as `respond`, by the name of a part; set when it has been loaded. */
  functions: Readonly<Record<string, unknown>> = {}
  private readonly patterns: ReadonlyMap<string, readonly (readonly [RegExp, unknown])[]>

  constructor(table: AnswerTable) {
    const compiled = Object.entries(table).map(
      ([part, bodies]) =>
        [part, Object.entries(bodies).map(([text, body]) => [patternOf(text), body] as const)] as const,
    )
    this.patterns = new Map(compiled)
  }

  /**
   * @param text what patterns are matched with: `GET /users/7`, or a query
   * @param request makes what a function is given
   * @returns the body, or a promise of it; undefined if the study declares none
   */
  of(part: string, text: string, request: () => object): unknown {
    const answer = this.functions[part]
    if (typeof answer === 'function') return answer(request())
    return this.patterns.get(part)?.find(([pattern]) => pattern.test(text))?.[1]
  }
}

/** Letter case and the amount of white space do not matter, and a path stands for all methods. */
function patternOf(text: string): RegExp {
  const escaped = text.trim().replaceAll(/[\\^$.|?+()[\]{}]/g, '\\$&')
  return new RegExp(
    `^\\s*${text.startsWith('/') ? '\\w+ ' : ''}${escaped.replaceAll(/\s+/g, '\\s+').replaceAll('*', '.*')}[\\s;]*$`,
    'is',
  )
}
