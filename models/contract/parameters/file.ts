import { fileValue, type InputFile, readText, textOfValue, valueForm } from '../data/input-texts.ts'
import { textOfColumns } from '../data/number-table.ts'
import type { Parameter, PlainValue } from './parameter.ts'
import { caught, show, ValueProblem } from '../values/value-problem.ts'

function inColumns(text: string, path: string, columns: readonly string[] | undefined): string {
  if (columns === undefined) return text
  const table = caught(RangeError, () => textOfColumns(text, path, columns))
  if (typeof table === 'string') return table
  throw new ValueProblem(path, `a table with the columns ${columns.join(' and ')}`, `cannot be read: ${table.message}`)
}

/**
 * A text file, such as a log of service times: `--set log=waits.csv`, or `log: waits.csv` in a study, by the path from the
 * study's folder. Its content belongs to the inputs of a run and travels with it.
 * @param options.default used where no file is given
 * @param options.columns of a table of numbers: whatever its form, the model gets these columns in this order, a row a line
 */
export function file(options: { doc: string; default: InputFile; columns?: readonly string[] }): Parameter<InputFile> {
  const expects = 'the path of a text file that exists'
  const parse = (input: unknown): string => {
    if (typeof input !== 'string' || input === '') throw new ValueProblem(input, expects)
    if (textOfValue(input) !== undefined) return input
    const text = readText(input)
    if (text !== undefined)
      return fileValue({ name: input.replace(/^.*[/\\]/, ''), text: inColumns(text, input, options.columns) })
    // A value from a table whose file is not at hand is still what identifies the run.
    if (valueForm.test(input)) return input
    throw new ValueProblem(input, expects)
  }
  const resolve = (value: PlainValue): InputFile => {
    const text = textOfValue(String(value))
    if (text === undefined)
      throw new Error(`The content of the file ${show(value)} is not available: give its path again.`)
    return { name: valueForm.exec(String(value))![1]!, text }
  }
  const { doc } = options
  const value = fileValue(options.default)
  return { kind: 'file', unit: '', doc, default: value, expects, choices: [], parse, resolve, format: String }
}
