/**
 * `node --import meanwhile/register program.ts` runs a program in TypeScript, also one whose syntax or imports Node alone refuses.
 * `load-typescript.ts` compiles each file when it is imported.
 */
import { registerHooks, setSourceMapsSupport } from 'node:module'
import { load, resolve } from './load-typescript.ts'

setSourceMapsSupport(true, { nodeModules: true, generatedCode: true })
registerHooks({ load, resolve })
