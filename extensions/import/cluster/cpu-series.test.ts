import { expect, it } from 'vitest'
import { readSeries } from './cpu-series.ts'
import { cpuUsage } from './cpu-usage.ts'
import { Notes } from '../../../experiments/inputs/measurements/traces/workload-names.ts'

it('counts each instance of a job as a pod', () => {
  const result = [0, 7].map((offset) => ({
    metric: { __name__: 'process_cpu_seconds_total', job: 'web', instance: `host${offset}:80` },
    values: [0, 15, 30, 45].map((time) => [1.7e9 + offset + time, String(10 * offset + 0.2 * time)]),
  }))
  const series = readSeries('cpu.json', JSON.stringify({ result }), undefined, new Notes())
  const [usage] = cpuUsage(series, [{ name: 'web' }], {}, new Notes()).services.get('web')!
  expect([...usage!.samples[0]!.pods.values()]).toEqual([expect.closeTo(0.2), expect.closeTo(0.2)])
})
