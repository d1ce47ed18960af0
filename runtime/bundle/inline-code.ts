import { resolve } from 'node:path'
import type { Plugin } from 'esbuild'
import { ownPathOf } from './load-source.ts'

/** Code that is written inside a study. */
export interface InlineCode {
  /** TypeScript or JavaScript. */
  readonly text: string
  /** Line of the study on which it begins, counted from 1. */
  readonly line: number
  /** Spaces in front of its lines there. */
  readonly indent: number
}

/** What the entry of a bundle imports in place of a file. */
export const inlineImport = 'study:code'

/**
 * Makes inline code a module with the path of its study and at its line there, so that imports, errors and stacks need no translation.
 * @param file name of the study in the folder `root`
 */
export function inlineCode(root: string, file: string, { text, line }: InlineCode): Plugin {
  const path = resolve(root, file)
  return {
    name: 'inline code',
    setup({ onResolve, onLoad, esbuild }) {
      onResolve({ filter: new RegExp(`^${inlineImport}$`) }, () => ({ path, pluginData: inlineImport }))
      onLoad({ filter: /./, namespace: 'file' }, async ({ pluginData }) => {
        if (pluginData !== inlineImport) return undefined
        const source = '\n'.repeat(line - 1) + text
        const define = ownPathOf(file, source)
        const options = { loader: 'ts', sourcefile: file, sourcemap: 'inline', sourcesContent: false } as const
        // The bundler reports the errors again.
        const compiled = define && (await esbuild.transform(source, { ...options, define }).catch(() => undefined))
        return compiled ? { contents: compiled.code, loader: 'js' } : { contents: source, loader: 'ts' }
      })
    },
  }
}
