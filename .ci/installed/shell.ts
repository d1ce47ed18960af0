import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { filesOf } from '../../bench/core/workloads/samples.ts'
import { follow } from '../../tools/samples/follow.ts'
import { readPage, samplesOf } from '../../tools/samples/pages.ts'

/** The checkout that is installed. */
export const root = resolve(dirname(fileURLToPath(import.meta.url)), '../..')

/** Runs a command, which has to succeed, and returns what it prints. */
export function does(command: string, cwd: string): string {
  const env = { ...process.env, NO_COLOR: '1' }
  // Vitest cannot end a test while it waits here.
  const { status, stdout, stderr } = spawnSync('sh', ['-c', command], { cwd, env, encoding: 'utf8', timeout: 600_000 })
  expect(status, `${command}\n${`${stdout}${stderr}`.slice(-3000)}`).toBe(0)
  return `${stdout}${stderr}`
}

/** The policy, the protocol and the system of docs/samples.md, with two replications each. */
function expectOwnFilesToRun(folder: string): void {
  mkdirSync(folder)
  for (const [name, text] of filesOf('docs/samples.md')) writeFileSync(join(folder, name), text)
  const prints = (command: string): string => does(`../node_modules/.bin/meanwhile ${command} --replications 2`, folder)
  expect(prints('sweep patient.yaml')).toContain('shortest-first')
  expect(prints('run majority.ts --set network.latency=5ms network.loss=5%')).toContain('write.success')
  expect(prints('sweep shop.yaml')).toContain('p99Latency')
}

/** Checks that a project, in which the package is installed, runs the README's commands and the first studies, and serves the explorer. */
export async function expectReadmeToWork(project: string): Promise<void> {
  const readme = samplesOf('README.md', readPage('README.md'))
  const folder = join(project, 'first-sweep')
  mkdirSync(folder)
  expect(await follow(readme, folder, join(project, 'node_modules/meanwhile/dist/cli/main.js'))).toBeUndefined()
  const study = 'node_modules/meanwhile/examples/thread-pool.yaml'
  does(`npx --no meanwhile sweep ${study}`, project)
  const estimates = readFileSync(join(project, 'results/thread-pool/estimates.csv'), 'utf8')
  expect(readPage('docs/guide/1-run-a-study.md')).toContain(estimates.split('\n', 2).join('\n'))
  expectOwnFilesToRun(join(project, 'samples'))
  const server = spawn('node_modules/.bin/meanwhile', ['explore', study, '--no-open'], { cwd: project })
  try {
    const [address] = /http:\S+/.exec(String(await once(server.stdout, 'data')))!
    const [, script] = /<script[^>]* src="([^"]+)"/.exec(await (await fetch(address)).text())!
    expect((await fetch(new URL(script!, address))).headers.get('content-type')).toContain('javascript')
  } finally {
    server.kill()
  }
}
