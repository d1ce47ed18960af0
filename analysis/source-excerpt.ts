/** Characters of a line that are shown on each side of the place. */
const around = 400

/**
 * A problem with its place, the line in question and a caret under it.
 * @param line counted from 1, as is the column
 * @param source text of the line
 */
export function withSourceExcerpt(file: string, line: number, column: number, problem: string, source: string): string {
  const gutter = `  ${line} | `
  const start = Math.max(0, column - around)
  // A tab in front of the place is kept a tab, so that the caret stands under it at any tab width.
  const indent = ' '.repeat(gutter.length) + source.slice(start, column - 1).replace(/[^\t]/g, ' ')
  return `${file}:${line}:${column}: ${problem}\n${gutter}${source.slice(start, column + around)}\n${indent}^`
}
