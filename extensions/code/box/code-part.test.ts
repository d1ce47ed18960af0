import { expect, it } from 'vitest'
import { runCode } from '../testing/run-code.ts'

it('a copy that an autoscaler removes answers its requests, and then stops its timers', async () => {
  const source = `setInterval(() => console.log('poll'), 1000)
    export default () => new Promise((done) => setTimeout(done, 1500))`
  const parts = {
    app: { copies: 2 },
    clients: { part: 'open-clients', rate: '10/s', calls: 'app' },
    scaler: { part: 'autoscaler', scales: 'app', coolDown: '2s' },
  }
  const { trace, responses } = await runCode(source, { parts })
  const last = (copy: string, kind: string): number =>
    trace.findLast((event) => event.copy === copy && event.kind === kind)!.time
  expect(last('app.1', 'log')).toBeGreaterThanOrEqual(9)
  expect(last('app.2', 'log')).toBeLessThan(last('app.2', 'response'))
  expect(responses['clients.success']).toBe(1)
})
