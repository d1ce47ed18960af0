import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { bundleOf, runCode } from '../testing/run-code.ts'

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc') as () => void

/** Every call leaves something behind. All of it can reach `state`, and so does the simulation. */
const leaky = await bundleOf(`
  import { AsyncLocalStorage } from 'node:async_hooks'
  import http from 'node:http'
  import net from 'node:net'
  const state = (globalThis.state = { calls: 0, storage: new AsyncLocalStorage() })
  watchForLeaks(state)
  const { LEAK, CALLS, FAILS } = process.env
  function call() {
    if (++state.calls === Number(CALLS)) FAILS === 'true' && process.exit(1)
    state.storage.enterWith(state)
    setInterval(() => state, 1e6)
    AbortSignal.timeout(1e6).onabort = () => state
    process.on('exit', () => state).setMaxListeners(0)
    if (LEAK === 'sockets') net.connect(80, 'api').on('data', () => state)
    if (LEAK !== 'http') return
    for (const host of ['api', 'slow']) http.get({ host }, () => state).on('error', call)
  }
  http.createServer((request, response) => { call(); if (state.calls < CALLS - 5) response.end() }).listen(80)
  export const direct = () => call()`)

it.each([
  ['sockets', 10_000, false],
  ['http', 300, false],
  ['http', 300, true],
])('a leak of timers and %s in %i calls leaves nothing behind (the run fails: %s)', async (LEAK, CALLS, FAILS) => {
  const watched: WeakRef<object>[] = []
  Object.assign(globalThis, { watchForLeaks: (state: object) => watched.push(new WeakRef(state)) })
  const handles = (): string[] => process.getActiveResourcesInfo().filter((kind) => /TCP|Timeout/.test(kind))
  const before = handles()
  const parts = {
    clients: { part: 'open-clients', rate: `${CALLS}/s`, calls: 'app' },
    app: { calls: ['api', 'slow'] },
    api: { part: 'station', work: '1ms' },
    slow: { part: 'station', work: '1h' },
  }
  const box = { env: { LEAK, CALLS, FAILS }, run: LEAK === 'http' ? undefined : 'direct' }
  const outcome = await runCode(leaky, { box, parts, horizon: 1.2, isTraced: false }).then(
    ({ responses }) => responses['app.calls'],
    (error: Error) => error.message,
  )
  Reflect.deleteProperty(globalThis, 'watchForLeaks')
  if (FAILS) expect(outcome).toContain('calls process.exit(1)')
  else expect(outcome).toBeGreaterThan(CALLS / 1.3)
  expect(handles().length).toBeLessThanOrEqual(before.length)
  // V8 holds a function for as long as it optimises it on another thread.
  await expect
    .poll(() => (collectGarbage(), watched.map((one) => one.deref() === undefined)), { timeout: 5000 })
    .toEqual([true])
})
