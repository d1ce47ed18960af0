import type { Plugin } from 'vite'

/** What stands for each module that reads a user's tables. The page finds no file, so none of them would ever read. */
const instead: Readonly<Record<string, string>> = {
  'input-reader': 'export const inputReader = (text) => ({ text, column: () => undefined })',
  'csv-points': "export function readCsvPoints() { throw new Error('The explorer reads no files.') }",
}

/** Keeps the readers of files out of what the page loads before its first picture. */
export function withoutFiles(): Plugin {
  const id = new RegExp(`[\\\\/]experiments[\\\\/]study[\\\\/](${Object.keys(instead).join('|')})\\.ts$`)
  return { name: 'without-files', load: { filter: { id }, handler: (path) => instead[id.exec(path)![1]!] } }
}
