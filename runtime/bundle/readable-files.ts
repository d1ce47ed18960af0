import { readdirSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'

/** The files travel with every run, and stay beside the results. */
const mostBytes = 64 * 2 ** 20

/** A string that could be the path of a data file: `'./prices.json'`. */
const pathInText = /(['"`])([\w./-]*[\w-]\.\w{1,8})\1/g

const kindOf = (path: string): 'file' | 'folder' | undefined => {
  const stats = statSync(path, { throwIfNoEntry: false })
  return stats?.isFile() ? 'file' : stats?.isDirectory() ? 'folder' : undefined
}

/**
 * The files that some code can read, as absolute paths: those that are listed, and those that a string in one of its sources names. Keys and
 * hidden files have to be listed, so that no secret gets into the results unasked.
 * @param root folder of the study @param sources texts of the user's modules, by their absolute paths
 * @throws if a listed file is missing, or all together are too large
 */
export function readableFiles(root: string, sources: ReadonlyMap<string, string>, listed: readonly string[]): string[] {
  const named = [...sources].flatMap(([source, text]) =>
    Array.from(text.matchAll(pathInText), ([, , path]) => path!)
      .filter((path) => !/^\/|\.([mc]?[jt]sx?|pem|key|env)$/.test(path) && !basename(path).startsWith('.'))
      .flatMap((path) => [resolve(dirname(source), path), resolve(root, path)])
      .filter((file) => kindOf(file) === 'file'),
  )
  const given = listed.flatMap((path) => {
    const file = resolve(root, path)
    const kind = kindOf(file)
    if (kind === undefined)
      throw new Error(`there is no file or folder "${path}"; expected a path from the folder of the study`)
    if (kind === 'file') return [file]
    const inside = readdirSync(file, { recursive: true, encoding: 'utf8' }).map((name) => join(file, name))
    return inside.filter((one) => kindOf(one) === 'file')
  })
  const all = [...new Set([...named, ...given])].toSorted()
  const bytes = all.reduce((sum, file) => sum + statSync(file).size, 0)
  if (bytes <= mostBytes) return all
  const largest = all.reduce((a, b) => (statSync(b).size > statSync(a).size ? b : a))
  throw new Error(
    `the code reads ${Math.ceil(bytes / 2 ** 20)} MiB of files, most of all ${basename(largest)}; expected at most 64 MiB. Give it a sample of the data`,
  )
}
