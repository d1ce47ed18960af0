/**
 * A problem with its place, the line in question and a caret under it.
 * @param line counted from 1, as is the column
 * @param source text of the line
 */
export function withSourceExcerpt(file: string, line: number, column: number, problem: string, source: string): string {
  const gutter = `  ${line} | `
  // A tab in front of the place is kept a tab, so that the caret stands under it at any tab width.
  const indent = ' '.repeat(gutter.length) + source.slice(0, column - 1).replace(/[^\t]/g, ' ')
  return `${file}:${line}:${column}: ${problem}\n${gutter}${source}\n${indent}^`
}
