/**
 * Each policy is compiled with its own copy of the files that it imports, and so is a model. So they cannot tell each other
 * anything through a variable in such a file. The bundler puts a comment with its path before each file.
 */
import { textOfValue } from '../data/input-texts.ts'
import type { Remark } from '../metrics/remarks.ts'

/** The variables at the top of the files of a program, as `"box" of box.ts`, and whether the program may change each. */
function variablesIn(program: string): Map<string, boolean> {
  const variables = new Map<string, boolean>()
  for (const section of program.split(/^(?=\/\/ \S.*\.\w+$)/m)) {
    const [, file] = /^\/\/ (?!.*node_modules\/)(?:.*\/)?(.*\.m?[jt]s)\n/.exec(section) ?? []
    for (const [, name, isInstance] of file === undefined
      ? []
      : section.matchAll(/^var (\w+)(?: = (?:\/\*.*?\*\/ )?(new (?!Map|Set|\w*Array))?|;)/gm)) {
      const path = `(?<![\\w.]|^var )${name}(?:\\.\\w+|\\[.*?\\])*`
      const change = `${path}(?:\\+\\+|--| [-+*/|&?]*= |\\.(?:push|pop|shift|unshift|splice|set|add|delete|clear)\\()|(?:\\+\\+|--)${name}\\b`
      variables.set(`"${name}" of ${file}`, isInstance !== undefined || RegExp(change, 'm').test(program))
    }
  }
  return variables
}

const known = new Map<string, Remark[]>()

/**
 * A warning for each variable that several programs of a run import and one of them changes.
 * @param programs as `name@hash`
 */
export function unsharedState(programs: readonly string[]): Remark[] {
  const key = programs.join()
  if (programs.length < 2 || known.has(key)) return known.get(key) ?? []
  const variables = programs.map((program) => variablesIn(textOfValue(program) ?? ''))
  const changed = new Set(variables.flatMap((own) => [...own.keys()].filter((variable) => own.get(variable))))
  const remarks = [...changed].flatMap((variable): Remark[] => {
    const names = programs
      .filter((_, i) => variables[i]!.has(variable))
      .map((one) => one.slice(0, one.lastIndexOf('@')))
    const text = `${names.join(' and ')} each get their own copy of ${variable}, so one does not see what another changes. Read what you need from the job or the servers instead.`
    // Policies in different folders may have one name.
    const isImported = names.some((name) => !variable.endsWith(` of ${name}`))
    return names.length > 1 && isImported ? [{ kind: 'ineffective', subject: variable, text }] : []
  })
  known.set(key, remarks)
  return remarks
}
