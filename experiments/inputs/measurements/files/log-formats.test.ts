import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, it } from 'vitest'
import { RandomStream } from '../../../../engine/index.ts'
import type { LogOptions } from '../logs/log-format.ts'
import type { Measurements } from '../measured-load.ts'
import { readMeasurements } from '../read-measurements.ts'
import { loadMeasurements } from './load-measurements.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-formats-'))
afterAll(() => rmSync(folder, { recursive: true }))

function saved(content: string | Buffer, options?: LogOptions, name = 'log'): Measurements {
  writeFileSync(join(folder, name), content)
  return loadMeasurements([name], folder, options)
}

/** Times in ms. */
interface Request {
  readonly start: number
  readonly end: number
  readonly ms: number
  readonly ok: boolean
}

/** Four requests a second, of which every tenth fails. */
const requests = Array.from({ length: 40 }, (_, i): Request => {
  const start = 1_767_603_600_125 + 250 * i
  const ms = 20 + 10 * (i % 7)
  return { start, end: start + ms, ms, ok: i % 10 !== 3 }
})

const iso = (ms: number): string => new Date(ms).toISOString()
const clock = (ms: number): string => `05/Jan/2026:${iso(ms).slice(11, -1)}`
const common = (ms: number, status: number | string): string =>
  `10.0.0.1 - - [${clock(ms).slice(0, -4)} +0000] "GET /a HTTP/1.1" ${status} - "-" "curl/8"`
const json = JSON.stringify

type Format = readonly [line: (request: Request) => string, more?: LogOptions & { readonly head?: string }]

const ofServers: Readonly<Record<string, Format>> = {
  nginx: [({ end, ms, ok }) => `${common(end, ok ? 200 : 502)} ${(ms / 1e3).toFixed(3)} ${(end / 1e3).toFixed(3)}`],
  LTSV: [
    ({ end, ms, ok }) =>
      `time:${iso(end)}\treq:GET /a HTTP/1.1\tstatus:${ok ? 200 : 502}\treqtime:${(ms / 1e3).toFixed(3)}`,
  ],
  logfmt: [
    ({ end, ms, ok }) => `ts=${iso(end)} path=/a status=${ok ? 200 : 502} duration=${ms}ms msg="not status=500"`,
  ],
  'labels and commas': [({ end, ms, ok }) => `time: ${iso(end)}, status: ${ok ? 200 : 502}, latency: ${ms} ms`],
  'JSON with a throughput': [
    ({ end, ms, ok }) => json({ time: iso(end), status: ok ? 200 : 502, duration_ms: ms, throughput: 9 }),
  ],
  Envoy: [
    ({ start, ms, ok }) => `[${iso(start)}] "GET /a HTTP/2" 200 ${ok ? '-' : 'UC'} 0 9 ${ms} 7 "-" "curl/8" "id"`,
  ],
  Istio: [
    ({ start, ms, ok }) =>
      `[${iso(start)}] "GET /a HTTP/2" ${ok ? '200 - via_upstream - "-"' : '503 UF,URX reset{x} - "TLS error: 1"'} 0 9 ${ms} - "-" "curl/8"`,
  ],
  HAProxy: [
    ({ start, ms, ok }) =>
      `10.0.0.1:4000 [${clock(start)}] in~ web/a 0/0/1/${ok ? `7/${ms} 200` : `-1/${ms} -1`} 9 - - ${ok ? '--' : 'CH'}-- 1/1/0/0/0 0/0 {a|b} "GET /a HTTP/1.1"`,
  ],
  ALB: [
    ({ end, ms, ok }) =>
      `h2 ${iso(end)} app/a/1 10.0.0.1:4000 10.0.0.2:80 0.001 ${(ms - 3) / 1e3} 0.002 ${ok ? 200 : 460} - 5 9 "GET https://a.test:443/a HTTP/2.0" "curl/8"`,
  ],
  'Google Cloud': [
    ({ start, ms, ok }) =>
      json({ httpRequest: { latency: `${ms / 1e3}s`, ...(ok && { status: 200 }) }, timestamp: iso(start) }),
  ],
  Caddy: [({ end, ms, ok }) => json({ ts: end / 1e3, duration: ms / 1e3, status: ok ? 200 : 0, resp_headers: {} })],
  pino: [({ end, ms, ok }) => json({ time: end, res: { statusCode: ok ? 200 : null }, responseTime: ms })],
  'a pattern': [
    ({ end, ms, ok }) =>
      `${iso(end).replace('T', ' ').slice(0, -1)} INFO  [web] ${ok ? 200 : 500} |   ${ms}ms | GET /a`,
    { pattern: '$time $level [$thread] $status | $latency | $request' },
  ],
}

const formats: Readonly<Record<string, Format>> = {
  ...ofServers,
  'a pattern with a unit': [
    ({ start, ms, ok }) => `${iso(start)}\t\t${ms} ${ok}`,
    { pattern: String.raw`$start\t$user\t$duration $success`, unit: 'ms' },
  ],
  'morgan behind Docker': [
    ({ end, ms, ok }) => `${iso(end)} \u001b[0mGET /a \u001b[32m${ok ? 200 : 500}\u001b[0m ${ms}.000 ms - 9`,
  ],
  Gatling: [
    ({ start, end, ok }) => `REQUEST\t\thome\t${start}\t${end}\t${ok ? 'OK\t ' : 'KO\ttimed out'}`,
    { head: 'RUN\tShop\tshop\t1767603600000\t \t3.9.5' },
  ],
  hey: [
    ({ start, ms, ok }) => `${ms / 1e3},0,0,0,0,0,${ok ? 200 : 503},${(start % 1e5) / 1e3}`,
    { head: 'response-time,DNS+dialup,DNS,Request-write,Response-delay,Response-read,status-code,offset' },
  ],
  'vegeta CSV': [
    ({ start, ms, ok }) => `${start}000000,200,${ms}000000,0,9,${ok ? '' : '"a, b"'},,,1,GET,http://a.test/,`,
  ],
  'vegeta JSON': [
    ({ start, ms, ok }) =>
      json({ attack: '', code: 200, timestamp: iso(start), latency: 1e6 * ms, error: ok ? '' : 'EOF' }),
  ],
  'JMeter CSV': [({ start, ms, ok }) => `${start},${ms},${ok}`, { head: 'timeStamp,elapsed,success' }],
  'JMeter XML': [({ start, ms, ok }) => `<httpSample t="${ms}" ts="${start}" s="${ok}"/>`, { head: '<testResults>' }],
  k6: [
    ({ end, ms, ok }) =>
      json({
        metric: 'http_req_duration',
        type: 'Point',
        data: { time: iso(end), value: ms, tags: { status: ok ? '200' : '0' } },
      }),
  ],
}

const textOf = ([line, more]: Format): string => `${[more?.head ?? [], requests.map(line)].flat(2).join('\n')}\n`

function expectAll(found: Measurements, count = requests.length): void {
  const { arrivals, latencies, succeeded } = found.requests!
  const read = Array.from({ length: count }, (_, i) => [arrivals[i]!.toFixed(4), latencies![i], succeeded[i] === 1])
  expect(read).toEqual(requests.slice(0, count).map(({ ms, ok }, i) => [(i / 4).toFixed(4), ms / 1e3, ok]))
}

describe.each(Object.entries(formats))('a log of %s', (_, format) => {
  const text = textOf(format)

  it('gives its arrivals, latencies and failures', () => expectAll(readMeasurements('log', text, format[1])))

  it('gives the same however it is saved', () => {
    const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le')
    const windows = `\ufeff${text.replaceAll('\n', '\r\n')}\r\n\r\n`
    const truncated = '\0'.repeat(100_000) + text
    for (const content of [windows, utf16, Buffer.from(utf16).swap16(), truncated]) expectAll(saved(content, format[1]))
    for (const content of [text, utf16]) expectAll(saved(gzipSync(content), format[1], 'log.gz'))
    expectAll(saved(text.slice(0, -15), format[1]), requests.length - 1)
  })
})

it.each<[string, (line: string) => string]>([
  ['docker compose', (line) => `\u001b[36mweb-1  |\u001b[0m ${line}`],
  ['docker compose with times', (line) => `web-1  | 2026-01-05T09:00:00.000000001Z ${line}`],
  ["Docker's json-file", (line) => json({ log: `${line}\n`, stream: 'stdout', time: '2026-01-05T09:00:00.1Z' })],
  ['CRI', (line) => `2026-01-05T10:00:00.1+01:00 stdout F ${line}`],
  ['kubectl', (line) => `[pod/web-1/web] ${line}`],
  ['syslog', (line) => `Jan  5 09:00:00 host web[7]: ${line}`],
  ['rsyslog', (line) => `2026-01-05T09:00:00.1+00:00 host web: ${line}`],
  ['RFC 5424', (line) => `<134>1 2026-01-05T09:00:00Z host web 7 - - ${line}`],
])('reads the log of each server behind the prefix of %s', (_, wrap) => {
  for (const [line, options] of Object.values(ofServers))
    expectAll(readMeasurements('log', ['Started.', ...requests.map(line)].map(wrap).join('\n'), options))
})

it('reads the array that gcloud writes, newest first', () => {
  const entries = requests.map((one) => ({ ...JSON.parse(ofServers['Google Cloud']![0](one)), labels: { a: '"}\\' } }))
  expectAll(saved(json(entries.toReversed(), null, 2)))
})

describe('a log that was saved again', () => {
  const read = (text: string): Measurements => readMeasurements('log', text)
  const grouped = (digits: string | number, mark: string): string => `${digits}`.replace(/\B(?=(?:\d{3})+$)/g, mark)
  const jtl = (time: (ms: number) => string | number): string =>
    textOf([({ start, ms, ok }) => `${time(start)};${ms};${ok}`, { head: 'Time Stamp;Elapsed;Success;Thread Name' }])

  it.each(['Caddy', 'pino', 'k6'])('may have the JSON of %s in an array, or indented', (name) => {
    const entries = requests.map((request) => JSON.parse(formats[name]![0](request)) as unknown)
    expectAll(read(json(entries)))
    expectAll(read(entries.map((entry) => json(entry, null, 2)).join('\n')))
  })

  it.each(['1.205,25', '1 205,25', '1,205.25', '1205,25'])('may have the latency %s', (latency) => {
    const rows = textOf([
      ({ end }) => `http_req_duration;${end};${latency}`,
      { head: 'Metric Name;Timestamp;Metric Value' },
    ])
    expect(new Set(read(rows).requests!.latencies)).toEqual(new Set([1.205_25]))
  })

  it('may have times with grouped digits', () => {
    expectAll(read(jtl((ms) => grouped(ms, '.'))))
    expectAll(
      read(
        textOf([({ start, ms, ok }) => `"${grouped(`${start}000000`, ',')}";200;${ms}000000;0;9;${ok ? '' : 'EOF'}`]),
      ),
    )
  })

  it('gives a warning for requests that have lost their request time', () => {
    const { notes } = read(textOf(formats.Caddy!).replace('"duration":0.03,', '"duration":null,'))
    expect(notes.join()).toContain('the request time is missing for 1 of 40 requests')
  })

  it('is refused if its times were rounded', () => {
    expect(() => read(jtl(() => '1,7676E+12'))).toThrow('whose time "1,7676E+12" was rounded by a spreadsheet')
  })

  it('gives a warning if its times have lost their seconds', () => {
    const { notes } = read(jtl((ms) => iso(1_767_603_600_000 + 60 * (ms % 1e5)).slice(0, 16)))
    expect(notes.join()).toContain('all times are whole minutes')
  })
})

it('reads the report of vegeta in JSON', () => {
  const times = { latencies: { mean: 2e7, '99th': 5e7 }, duration: 9.9e9, wait: 1e8 }
  const report = json({ ...times, requests: 1000, rate: 100, throughput: 98, success: 0.98, status_codes: {} })
  const metrics = { throughput: { value: 98 }, meanLatency: { value: 0.02 }, p99Latency: { value: 0.05 } }
  expect(saved(report).loads).toMatchObject([{ rate: 100, metrics }])
})

it.each([
  ['✓ http_req_duration......: avg=18ms min=2ms', 'the report that k6 prints'],
  ['Summary:\n  Total:\t10.0042 secs', 'the report that hey prints'],
  ['Requests      [total, rate, throughput] 100, 10.00, 9.80', 'the report that vegeta prints'],
  ['==== Serving Benchmark Result ====\nSuccessful requests:   100', 'the report that vLLM prints'],
  ['summary +    100 in 00:00:10 =   10.0/s Avg:    18', 'the summary that JMeter prints'],
  ['This is ApacheBench, Version 2.3\nConcurrency Level:      10', 'the report that ab prints'],
  ['Shop\tshop\tRUN\t1767603600000\t \t2.0', 'a Gatling older than 2.2'],
  ['timeStamp,elapsed,responseMessage\n1767603600000,5,Number of samples in transaction : 1', 'has transactions but'],
  ['2026-01-05\t09:00:00\t0.1\t0.1\n2026-01-05\t09:00:01\t0.2\t0.2', 'the table has no header'],
  ['Load,Latency,\nrate,mean (ms),p99 (ms)\n10,5,9', 'the header has two rows'],
])('names what %j is', (text, cause) => {
  expect(() => saved(text)).toThrow(cause)
})

it('reads the table that is proposed for a report of ab', () => {
  expect(saved('users, throughput, mean (ms), p99 (ms)\n10, 500, 20, 45').loads).toMatchObject([{ clients: 10 }])
})

it("passes over HAProxy's errors of connections", () => {
  const errors = `10.0.0.1:4000 [${clock(0)}] in/1: SSL handshake failure\n`.repeat(50)
  expectAll(saved(textOf(formats.HAProxy!) + errors))
})

it.each(['upstream_p99_ms', 'scope_spans'])('reads a log in JSON that also has the key %s', (key) => {
  const lines = requests.map(({ end, ms }) => json({ time: iso(end), status: 200, duration_ms: ms, [key]: 1 }))
  expect(readMeasurements('log', lines.join('\n')).requests!.latencies).toHaveLength(requests.length)
})

describe('a unit that the format does not fix', () => {
  const log = (line: (request: Request) => string): string => requests.map(line).join('\n')
  const withTime = ({ end }: Request, value: number): string => json({ time: end, request_time: value })

  it.each<[string, (request: Request) => string, string]>([
    ['morgan', ({ end, ms }) => `${common(end, 200)} ${ms}.000`, 'ms'],
    ['Tomcat 9', ({ start, ms }) => `${common(start, 200)} ${ms}`, 'ms'],
    ['JSON in ms', (one) => withTime(one, one.ms + 1e-9), 'ms'],
    ['JSON in microseconds', (one) => withTime(one, 1000 * one.ms), 'us'],
  ])('is asked for in a log of %s, and can be stated', (_, line, unit) => {
    const asked = readMeasurements('log', log(line))
    expect(asked.requests!.latencies).toBeUndefined()
    expect(asked.notes.join()).toContain('state the unit')
    // The load leaves out the first requests, so its mean is only near that of all.
    expect(readMeasurements('log', log(line), { unit }).loads[0]!.metrics.meanLatency!.value).toBeCloseTo(0.05, 2)
  })

  it.each<[string, (request: Request) => string]>([
    ['s', ({ end, ms }) => `${common(end, 200)} ${(ms / 1e3).toFixed(3)}`],
    ['us', ({ start, ms }) => `${common(start, 200)} ${1000 * ms}`],
    ['s', (one) => withTime(one, one.ms / 1e3)],
  ])('is reported where it is guessed to be %s', (unit, line) => {
    expect(readMeasurements('log', log(line)).notes[0]).toContain(
      `taken to be ${unit}, so a typical request takes 50ms`,
    )
  })

  it.each([
    [({ end, ms }: Request) => `${common(end, 200)} ${(0.06 * ms).toFixed(3)}`, 1.2, /takes 3 ?s.*morgan.* 3 ?ms/],
    [({ start, ms }: Request) => `${common(start, 200)} ${16 * ms}`, 320e-6, /Tomcat 9.* 800 ?ms/],
  ])('is guessed with both readings where milliseconds are as likely', (line, shortest, warning) => {
    const read = readMeasurements('log', log(line))
    expect(read.requests!.latencies).toContain(shortest)
    expect(read.notes[0]).toMatch(warning)
  })

  it.each<[string, (request: Request) => string]>([
    ['Apache', ({ start, ms }) => `${common(start, 200)} ${200e6 + ms}`],
    ['nginx in JSON', ({ end }) => json({ time: end, request_time: '200.000' })],
  ])('is guessed for requests that are longer than a log of %s', (_, line) => {
    expect(readMeasurements('log', log(line)).notes[0]).toContain('so a typical request takes 200s')
  })

  it('is asked for where long times come from a server of Node', () => {
    const text = log(({ end }) => `::ffff:${common(end, 200)} 3.125`)
    expect(readMeasurements('log', text).requests!.latencies).toBeUndefined()
  })

  it("is doubted by Little's law, even where it is stated", () => {
    const { notes } = readMeasurements(
      'log',
      log((one) => withTime(one, one.ms)),
      { unit: 's' },
    )
    expect(notes[0]).toMatch(/200 are in progress at once.*the unit of the request times may be wrong/)
  })
})

describe("Little's law in a closed loop", () => {
  /** Two, then eight users, each of whom sends a request every `cycle` ms. */
  const test = (
    cycle: (users: number) => number,
    line: (start: number, user: number, users: number) => string,
  ): string[] =>
    [2, 8].flatMap((users, step) =>
      Array.from({ length: (10_000 / cycle(users)) * users }, (_, i) =>
        line(1_767_603_600_001 + 10_000 * step + (i * cycle(users)) / users, i % users, users),
      ),
    )
  const jtl = (rows: readonly string[]): Measurements =>
    readMeasurements('log', ['timeStamp,elapsed,threadName,allThreads', ...rows].join('\n'))

  it("adds up JMeter's machines", () => {
    const { loads, notes } = jtl(
      test(
        () => 200,
        (start, user, users) => `${start},200,ip-10-${user % 2}-Group 1-1,${users / 2}`,
      ),
    )
    expect(loads.map(({ clients }) => clients)).toEqual([2, 8])
    expect(notes.join()).not.toContain('Little')
  })

  it('names the cause of more requests than users', () => {
    const { notes } = jtl(
      test(
        () => 200,
        (start, _, users) => `${start},200,Group 1-1,${users / 2}`,
      ),
    )
    expect(notes.join()).toMatch(/= 2 requests were in flight, with 1 user;.*several machines/)
  })

  it('names the cause of time that the latencies lack', () => {
    const { notes } = jtl(
      test(
        (users) => 100 * users,
        (start, _, users) => `${start},200,Group 1-1,${users}`,
      ),
    )
    expect(notes.join()).toMatch(/users spend 60\dms between requests.*wait for connections/)
  })

  it("counts k6's wait for a connection", () => {
    const points = (start: number, _: number, users: number): string =>
      Object.entries({ http_req_duration: 200, http_req_blocked: 100 * users - 200, vus: users })
        .map(([metric, value]) => `${metric},${start + 100 * users},${value}`)
        .join('\n')
    const text = ['metric_name,timestamp,metric_value', ...test((users) => 100 * users, points)].join('\n')
    const { loads, notes } = readMeasurements('log', text)
    expect(loads.at(-1)!.metrics.p50Latency!.value).toBeCloseTo(0.8)
    expect(notes.join()).toContain('http_req_blocked')
  })

  it("finds hey's workers", () => {
    const rows = Array.from({ length: 200 }, (_, i) => `0.2,0,0,0,0,0,200,${(i / 20).toFixed(4)}`)
    expect(readMeasurements('log', [formats.hey![1]!.head, ...rows].join('\n')).loads).toMatchObject([{ clients: 4 }])
  })
})

describe('any other file', () => {
  it.each([
    '2026-01-05 09:00:00,120 INFO "GET /a" done in 12\n2026-01-05 09:00:01,120 WARN "slow", "very"\n',
    'I0105 09:00:00.120 1 server.go:12] handled "/a"\n',
    'Dear reader, this is "no" table.\nIt is a "letter, and ends here.\n',
    '\u0001\u0002\u001b[2J\u0003 binary',
    'a'.repeat(1e6),
    '7'.repeat(2e5),
  ])('is of no format that is known: %#', (text) => {
    expect(() => saved(text)).toThrow(
      /^log: this is not a format that I know\. It begins with "[ -~]{1,100}"\n.*--pattern/s,
    )
  })

  it('is named if it is the binary log of Gatling', () => {
    expect(() => saved(Buffer.from('\0\0\0\0\u00063.13.5\0\0\0\0\u0004Shop\xff', 'latin1'))).toThrow("Gatling's binary")
  })

  it('is compared with the pattern', () => {
    expect(() => saved('09:00:00 took 12 of "x', { pattern: '[$time] $latency' })).toThrow(
      'no line matches the pattern',
    )
    expect(() => saved('a', { pattern: '%h %D' })).toThrow('has no $time or $latency')
  })

  // Each would take minutes in quadratic time.
  it.each(['[05/Jan/2026:09:00:00 +0000]\\"', '\\"', '-1', '",', ' ', '1', " a='"])('may repeat %j', (piece) => {
    for (const format of [formats.nginx!, formats.Istio!, formats['JMeter CSV']!, formats['JMeter XML']!]) {
      const text = textOf(format)
      expect(
        readMeasurements('log', `${text.trim()} "${piece.repeat(3e5 / piece.length)}x\n${text}`).loads,
      ).not.toEqual([])
    }
  })

  it('gives a result or one short message, whatever its bytes', () => {
    const stream = new RandomStream('1', 'mutations')
    const below = (limit: number): number => Math.floor(stream.uniform(0, limit))
    const pieces = [
      '"',
      ',',
      '\n',
      '{',
      '}',
      '[',
      'null',
      '{"toString":1}',
      '-',
      '1e999',
      '9'.repeat(30),
      '\u001b',
      '\0',
      ' ',
    ]
    const all = Object.values(formats)
    for (let round = 0; round < 400; round++) {
      const format = all[round % all.length]!
      let text = round % 9 === 0 ? '' : textOf(format).slice(0, 200 + below(3000))
      for (let edits = 1 + below(text === '' ? 200 : 12); edits > 0; edits--) {
        const at = below(text.length)
        const piece = pieces[below(2 * pieces.length)] ?? String.fromCharCode(below(256))
        text = text.slice(0, at) + piece + text.slice(at + below(4))
      }
      let found: Measurements
      try {
        found = readMeasurements('log', text, format[1])
      } catch (error) {
        expect(error).toBeInstanceOf(RangeError)
        expect((error as Error).message).toMatch(/^log[:\s](?:\P{Cc}|\n){10,700}$/u)
        continue
      }
      const values = found.loads.flatMap(({ metrics }) => Object.values(metrics).map(({ value }) => value))
      expect(values.filter((value) => !(value >= 0 && value < Infinity))).toEqual([])
    }
  })
})

describe('a status that is not of HTTP', () => {
  const read = (key: string, good: unknown, bad: unknown): Measurements =>
    readMeasurements(
      'log',
      requests.map(({ end, ms, ok }) => json({ time: iso(end), duration_ms: ms, [key]: ok ? good : bad })).join('\n'),
    )

  it.each([
    ['status', 'OK', 'UNAVAILABLE'],
    ['status', 'success', 'error'],
    ['success', 'True', 'False'],
    ['code', 0, 14],
  ])('tells failures: %s is %s or %s', (key, good, bad) => {
    expect([...read(key, good, bad).requests!.succeeded]).toEqual(requests.map(({ ok }) => Number(ok)))
  })

  it('is reported if its meaning is unknown', () => {
    expect(read('status', 'ok', 'kaputt').notes.join()).toContain(
      'the status "kaputt" is unknown, and counts as a success',
    )
  })
})
