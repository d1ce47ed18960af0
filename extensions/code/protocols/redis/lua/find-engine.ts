import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { packageRoot } from '../../../../../models/framework/package-root.ts'
import type { CodeBundle } from '../../../bundle/bundle.ts'

/** Lua 5.4 as WebAssembly. The user installs it, so that nobody else has to. */
const binary = 'wasmoon/dist/glue.wasm'
const inBundle = `node_modules/${binary}`
export const installEngine = 'Run "npm install --save-dev wasmoon@1.16" in the folder of the study'

/** @returns the engine that a module in this folder would find, in base64 */
function installedAt(folder: string): string | undefined {
  try {
    return readFileSync(createRequire(join(resolve(folder), 'index.js')).resolve(binary), 'base64')
  } catch {
    return undefined
  }
}

/** Adds the engine of the study's folder to the code, so that workers and packs have it. Only a run shows whether it is used. */
export function withLuaEngine(bundle: CodeBundle, folder: string): CodeBundle {
  const engine = installedAt(folder)
  return engine === undefined ? bundle : { ...bundle, files: { ...bundle.files, [inBundle]: engine } }
}

/** @returns the engine of one of the bundles, else the one beside Meanwhile, in base64 */
export const findEngine = (bundles: Iterable<CodeBundle>): string | undefined =>
  [...bundles].find(({ files }) => inBundle in files)?.files[inBundle] ?? installedAt(packageRoot)
