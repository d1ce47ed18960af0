// The build begins with this file, whatever state it finds: it imports none that could be joined.
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** The first line of a module that the build has joined with others: it names the file with what the compiler wrote. */
const joined = /^\/\/ Joined from (\S+)\n/

/** The first line of a joined module. @param original a file beside it */
export function joinedFrom(original: string): string {
  return `// Joined from ${original}`
}

/** The text of a module as the compiler wrote it, whether or not the build has since joined it with others. */
export function moduleText(file: string): string {
  const text = readFileSync(file, 'utf8')
  const [, original] = joined.exec(text) ?? []
  return original === undefined ? text : readFileSync(join(dirname(file), original), 'utf8')
}

/** Whether the build has joined a module with others. */
export function isJoined(file: string): boolean {
  return existsSync(file) && joined.test(readFileSync(file, 'utf8'))
}

/** Puts what the compiler wrote back in the place of all joined modules below a folder, for who changes one of them. */
export function splitBundle(folder: string): void {
  for (const { name, parentPath } of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const file = join(parentPath, name)
    if (!name.endsWith('.js') || !isJoined(file)) continue
    // Another command may be doing the same, and must never read half a file.
    const draft = `${file}.${process.pid}`
    writeFileSync(draft, moduleText(file))
    renameSync(draft, file)
  }
}
