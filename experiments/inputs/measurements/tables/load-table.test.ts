import { describe, expect, it } from 'vitest'
import { readMeasurements } from '../read-measurements.ts'

const read = (...lines: string[]): ReturnType<typeof readMeasurements> => readMeasurements('file', lines.join('\n'))

describe('a throughput beside failures', () => {
  const expected = [{ rate: 80, metrics: { throughput: { value: 60 }, success: { value: 0.75 } } }]

  it.each(['25.000%,80.00000', '"25,000%","80,00000"'])("counts all requests in JMeter's report: %s", (cells) => {
    const { loads } = read('Label,# Samples,Average,Error %,Throughput', `a,10,9,${cells}`, `TOTAL,4800,35,${cells}`)
    expect(loads).toMatchObject(expected)
    expect(loads[0]!.metrics.meanLatency).toEqual({ value: 0.035 })
  })

  it.each([80, 60])('is told by the offered rate: %d', (throughput) => {
    expect(read('rate,throughput,errors (%)', `80,${throughput},25`).loads).toMatchObject(expected)
  })

  it('is otherwise doubted, with a name that settles it', () => {
    const [, name] = /call it "(.*)" if/.exec(read('users,rps,errors (%)', '4,80,25').notes.join())!
    expect(read(`users,${name},errors (%)`, '4,80,25')).toMatchObject({
      loads: [{ metrics: { throughput: { value: 60 } } }],
      notes: [],
    })
  })
})

it("reads a table with vLLM's names", () => {
  const header = 'request_rate,max_concurrency,completed,request_throughput,output_throughput,MEAN_E2EL_MS'
  expect(read(header, '3,,300,2.9,700,2000', 'inf,16,300,4,900,3900', '50,32,300,5,990,6300').loads).toEqual(
    [
      [{ rate: 3 }, 2.9, 2, 2],
      [{ clients: 16 }, 4, 3.9, 3],
      [{ clients: 32 }, 5, 6.3, 4],
    ].map(([load, throughput, mean, line]) => ({
      ...(load as object),
      metrics: { throughput: { value: throughput }, meanLatency: { value: mean } },
      place: `file:${line}`,
    })),
  )
})

it("reads Azure's trace of functions by the ends of its requests, without a total", () => {
  const rows = Array.from({ length: 100 }, (_, i) => `a,f,${i / 2 + (i % 2 ? 0.25 : 0.125)},${i % 2 ? 0.25 : 0.125}`)
  const { requests } = read('app,func,end_timestamp,duration', ...rows, 'Total,,2493.75,18.75')
  expect([...requests!.arrivals]).toEqual(rows.map((_, i) => i / 2))
})

it.each(['users,rps\n2,"1,200"', 'Name,Requests/s,Average Response Time,Request Count\nAggregated,"1,200",5,9'])(
  'refuses a comma that can mean two things: %j',
  (table) => expect(() => read(table)).toThrow(/file:2: "1,200" .*comma/),
)

it("reads Locust's statistics with spaces between thousands and decimal commas", () => {
  const header = 'Name;Request Count;Failure Count;Average Response Time;Requests/s'
  expect(read(header, 'Aggregated;30 005;0;1 500,5;3 000,5').loads).toMatchObject([
    { rate: 3000.5, duration: 10, metrics: { meanLatency: { value: 1.5005 } } },
  ])
})

it('asks for a unit also where numbers are formatted', () => {
  expect(() => read('rate,mean', '5,"12,5"')).toThrow('the column "mean" has no unit')
})
