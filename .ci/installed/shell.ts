import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'

/** The checkout that is installed. */
export const root = resolve(dirname(fileURLToPath(import.meta.url)), '../..')

/** Runs a command, which has to succeed, and returns what it prints. */
export function does(command: string, cwd: string): string {
  const env = { ...process.env, NO_COLOR: '1' }
  const { status, stdout, stderr } = spawnSync('sh', ['-c', command], { cwd, env, encoding: 'utf8' })
  expect(status, `${command}\n${`${stdout}${stderr}`.slice(-3000)}`).toBe(0)
  return `${stdout}${stderr}`
}

/** Checks that a project, in which the package is installed, runs the study of the README and serves the explorer for it. */
export async function expectReadmeToWork(project: string): Promise<void> {
  const study = 'node_modules/meanwhile/examples/thread-pool.yaml'
  does(`npx meanwhile sweep ${study}`, project)
  const summary = readFileSync(join(project, 'results/thread-pool/summary.csv'), 'utf8')
  expect(readFileSync(join(root, 'README.md'), 'utf8')).toContain(summary)
  const server = spawn('node_modules/.bin/meanwhile', ['explore', study, '--no-open'], { cwd: project })
  try {
    const [address] = /http:\S+/.exec(String(await once(server.stdout, 'data')))!
    const [, script] = /<script[^>]* src="([^"]+)"/.exec(await (await fetch(address)).text())!
    expect((await fetch(new URL(script!, address))).headers.get('content-type')).toContain('javascript')
  } finally {
    server.kill()
  }
}
