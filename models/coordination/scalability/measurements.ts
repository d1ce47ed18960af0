import type { Measurement } from '../../shared/formulas/universal-law.ts'

/**
 * Reads a table with a line for each measurement: processors, throughput. Lines that begin with a letter or # are headings.
 * @throws Error that names the line
 */
export function readMeasurements({ name, text }: { readonly name: string; readonly text: string }): Measurement[] {
  const lines = text.split(/\r?\n/).map((line, i) => ({ line: line.trim(), number: i + 1 }))
  const measurements = lines
    .filter(({ line }) => line !== '' && !/^["#a-z]/i.test(line))
    .map(({ line, number }) => {
      const [processors = NaN, throughput = NaN, ...more] = line.split(/[\s,;]+/).map(Number)
      if (processors > 0 && throughput > 0 && more.length === 0) return { processors, throughput }
      throw new Error(
        `${name}, line ${number}: "${line}": expected a number of processors and their throughput, such as "16, 950.5"`,
      )
    })
  const sizes = new Set(measurements.map(({ processors }) => processors)).size
  if (sizes >= 3) return measurements
  throw new Error(`${name}: ${sizes} distinct processor counts: expected at least 3, as the law has three parameters`)
}
