import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { shortHash } from '../../../models/contract/values/hash.ts'
import { importClosure } from '../../../models/catalogue/import-closure.ts'
import { moduleText } from '../../../models/catalogue/joined-modules.ts'
import { compiledRoot } from '../../package-root.ts'
import { codeTokens } from './code-tokens.ts'

/**
 * Written by the build: the hashes of the modules that most models import, which would take every sweep 0.1 s to compute.
 * They are listed by a digest of the text, so a module that has changed since is not found.
 */
const noted = join(compiledRoot, 'experiments', 'run', 'store', 'file-hashes.json')

/** Hashes by digest. */
let known: Map<string, string> | undefined

const digest = (text: string): string => createHash('sha256').update(text).digest('base64')
const tokenHash = (text: string): string => shortHash(codeTokens(text), 16)

/** Hash of a compiled module, 16 hexadecimal digits. Comments and formatting do not count. */
export function fileHash(file: string): string {
  known ??= new Map(existsSync(noted) ? (JSON.parse(readFileSync(noted, 'utf8')) as [string, string][]) : [])
  const text = moduleText(file)
  return known.get(digest(text)) ?? tokenHash(text)
}

/** For the build: saves the hashes of the engine, the contract of models and the parts. */
export function noteFileHashes(): void {
  const entries = ['models/definition.js', 'models/simulate.js', 'models/run-model.js', 'models/parts/index.js']
  const texts = importClosure(entries.map((entry) => join(compiledRoot, entry))).files.map(moduleText)
  writeFileSync(noted, JSON.stringify(texts.map((text) => [digest(text), tokenHash(text)])))
}
