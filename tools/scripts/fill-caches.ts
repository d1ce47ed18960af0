// A program of the build: it runs the usual commands on small inputs, and saves what V8 has compiled for them.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { scratchFolder } from '../../analysis/scratch-folder.ts'
import { makeProgram } from '../../cli/program.ts'
import { compiledRoot } from '../../experiments/package-root.ts'

const study = `
title: Code cache
system:
  clients: { part: open-clients, rate: 100/s, calls: retry }
  retry: { part: retry, attempts: 2, timeout: 1s, calls: balancer }
  balancer: { part: balancer, calls: web }
  web: { part: station, copies: 2, work: exponential(5ms) }
vary:
  web.servers: [1, 2]
run: { warmUp: 100ms, horizon: 500ms, replications: 2 }
charts:
  - { id: latency, kind: line, x: web.servers, y: clients.meanLatency, band: ci }
`
/** What the solvers do for it, they do for most systems. */
const solved = `
system:
  clients: { part: open-clients, rate: 50/s, calls: retry }
  retry: { part: retry, timeout: 1s, calls: balancer }
  balancer: { part: balancer, policy: least-loaded, calls: web }
  web: { part: station, copies: 2, servers: 2, work: exponential(5ms), calls: database }
  database: { part: station, servers: 2, work: "erlang(4, 5ms)" }
vary: { clients.rate: [50/s, 300/s], database.servers: [2, 8] }
`
const withCode = `
system:
  clients: { part: closed-clients, calls: box }
  box: |
    export default () => {}
vary: { clients.number: 1..3 step 1 }
`
const commands = [
  'describe study.yaml',
  'describe solved.yaml',
  'describe code.yaml',
  // Loads every kind of part.
  'describe station',
  'run study.yaml --until-event 1',
  'run study.yaml --jobs 1',
  'sweep study.yaml --executor serial',
]

using folder = scratchFolder('caches')
const before = process.cwd()
process.chdir(folder.path)
writeFileSync('study.yaml', study)
writeFileSync('solved.yaml', solved)
writeFileSync('code.yaml', withCode)
for (const command of commands) await makeProgram().parseAsync(command.split(' '), { from: 'user' })
// Windows cannot remove the current folder.
process.chdir(before)

const loader = pathToFileURL(join(compiledRoot, 'joined', 'node', 'load.js')).href
;((await import(loader)) as typeof import('./load.ts')).writeCaches()
