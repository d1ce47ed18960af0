/** The readers of tables, logs and topologies are large, and most runs of a model name no file. */
import { createRequire } from 'node:module'
import { extname, join } from 'node:path'
import { compiledRoot, packageRoot } from '../../../models/framework/package-root.ts'
import type { FileReader } from '../../../models/framework/parameters/data/input-texts.ts'
import type { inputReader } from '../input-reader.ts'

type MakeReader = typeof inputReader

/** A parameter reads its file synchronously, so the module is required and not imported. Tests run the sources. */
function requireReader(): MakeReader {
  const extension = extname(import.meta.url)
  const file = join(extension === '.ts' ? packageRoot : compiledRoot, `experiments/study/input-reader${extension}`)
  return (createRequire(import.meta.url)(file) as { inputReader: MakeReader }).inputReader
}

/** As `inputReader`, whose code is loaded when a parameter first reads a file. */
export function readerOnDemand(...settings: Parameters<MakeReader>): FileReader {
  let made: FileReader | undefined
  const reader = (): FileReader => (made ??= requireReader()(...settings))
  return {
    text: (path) => reader().text(path),
    version: (path) => reader().version?.(path),
    sites: (given, kind) => reader().sites?.(given, kind),
    column: (...request) => reader().column(...request),
  }
}
