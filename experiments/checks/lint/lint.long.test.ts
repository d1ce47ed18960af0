import { describe, expect, it } from 'vitest'
import type { RunRecord } from '../../../analysis/record.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { parseStudy } from '../../study/files/load-study.ts'
import type { Study } from '../../study/study.ts'
import { overloadedParts } from '../../run/sweep/overloaded-parts.ts'
import { lintRules, lintVariant, lintSummary, openFindings } from './lint.ts'
import { resultRules } from './result-rules.ts'
import type { LintSubject } from './rule.ts'

const nowhere = 'no/results/here'
const head = 'model: queueing/mmc\ntitle: Wait\n'
/** A run long enough that nothing is wrong with it. */
const run = 'run: { warmUp: 500s, horizon: 5500s, replications: 10 }\n'
const read = (text: string) => parseStudy({ name: 'wait', file: 'wait.yaml' }, head + text)
const found = async (text: string) =>
  openFindings(lintVariant(await read(text), nowhere)).map(({ code, line, column }) => `${line}:${column} ${code}`)

describe('lint', () => {
  it('has nothing to say of a sound study', async () => {
    expect(
      await found(`vary: { servers: [10, 11, 12] }\n${run}charts: [{ id: a, kind: line, x: servers, y: meanWait }]\n`),
    ).toEqual([])
  })

  it('only warns of overload, which is a result', async () => {
    const findings = lintVariant(await read(`vary: { servers: [7, 8, 9] }\n${run}`), nowhere)
    expect(findings).toMatchObject([{ code: 'unstable-point', severity: 'warning' }])
  })

  it('can look at more points than a call takes arguments', async () => {
    const many = `vary: { servers: 10..409 step 1, arrivalRate: 1..5 step 0.0125 }\n${run}`
    expect(await found(many)).toEqual([])
  })

  it.each([
    ['run: { warmUp: 500s, horizon: 5500s, replications: 1 }\n', '3:38 single-replication'],
    ['run: { warmUp: 500s, horizon: 5500s, replications: 4 }\n', '3:38 few-replications'],
    [
      'run: { warmUp: 500s, horizon: 5500s, replications: { min: 4, until: { meanWait: 5% } } }\n',
      '3:38 few-replications',
    ],
    ['run: { warmUp: 500s, horizon: 1500s, replications: 10 }\n', '3:8 long-warm-up'],
    ['run: { warmUp: { rule: mser-5, atMost: 40% }, horizon: 5500s, replications: 10 }\n', '3:8 long-warm-up'],
    ['run: { warmUp: 0, horizon: 5500s, replications: 10 }\n', '3:8 no-warm-up'],
    ['measure: [meanWait]\nrun: { warmUp: 4s, horizon: 22s, replications: 10 }\n', '4:20 short-horizon'],
    [`run: { warmUp: 500s, horizon: 5500s, replications: 10, confidence: 0.8 }\n`, '3:56 low-confidence'],
    [`vary: { servers: [7, 8, 9] }\n${run}`, '3:1 unstable-point'],
    [`vary: { servers: [10] }\n${run}`, '3:9 constant-factor'],
    [`vary: { servers: [10, 11] }\nwhere: servers < 11\n${run}`, '3:9 unused-level'],
    [`vary: { servers: [10, 11] }\nwhere: servers < 1000\n${run}`, '4:1 idle-where'],
    [
      `vary: { servers: 10..12, arrivalRate: 5..6, serviceRate: 1..2 }\ndesign: 2k-p(1)\n${run}`,
      '4:1 confounded-effects',
    ],
    [`vary: { servers: 10..20, arrivalRate: 5..6 }\ndesign: sobol(30)\n${run}`, '4:1 uneven-sobol'],
    [`vary: { servers: 10..20, arrivalRate: 5..6 }\ndesign: lhs(10)\n${run}`, '4:1 few-samples'],
    [`vary: { servers: 10..20, arrivalRate: 5..6 }\ndesign: morris(2)\n${run}`, '4:1 few-samples'],
    [`vary: { servers: 10..11, arrivalRate: [5, 6] }\ndesign: lhs(40)\n${run}`, '4:1 repeated-points'],
    [
      `vary: { servers: [10, 11], arrivalRate: [5, 6] }\ndesign: one-at-a-time\n${run}charts: [{ id: a, kind: line, x: servers, y: meanWait, by: arrivalRate }]\n`,
      '6:10 one-at-a-time-interaction',
    ],
    [
      `vary: { servers: 10..16 step 1, arrivalRate: [5, 6] }\n${run}charts: [{ id: a, kind: line, x: arrivalRate, y: meanWait, by: servers }]\n`,
      '5:10 many-curves',
    ],
    [
      `vary: { servers: [10, 11] }\n${run}charts: [{ id: a, kind: bar, x: servers, y: meanWait, yScale: log }]\n`,
      '5:55 bar-without-zero',
    ],
    [
      `vary: { servers: [10, 11] }\n${run}charts: [{ id: a, kind: line, x: servers, y: meanWait, band: none }]\n`,
      '5:56 hidden-interval',
    ],
    [
      `vary: { servers: [10, 12, 20] }\n${run}charts: [{ id: a, kind: bar, x: servers, y: meanWait }]\n`,
      '5:30 uneven-bars',
    ],
    [`${run}accept: { few-replication: I said so }\n`, '4:11 unknown-rule'],
  ])('finds in %j: %s', async (text, finding) => {
    expect(await found(text)).toEqual([finding])
  })

  it('counts the customers behind a quantile over all runs when it is pooled over them', async () => {
    const study = 'measure: [meanWait, p99Wait]\nrun: { warmUp: 5s, horizon: 35s, replications: 4 }\n'
    expect(await found(study)).toEqual(['3:21 few-tail-samples', '4:34 few-replications'])
    expect(await found(study.replace('4 }', '5 }'))).toEqual([])
  })

  it('says that two replications show no interval, beside that they are few', async () => {
    const study =
      'vary: { servers: [10, 11] }\nrun: { warmUp: 500s, horizon: 5500s, replications: 2 }\ncharts: [{ id: a, kind: line, x: servers, y: meanWait }]\n'
    expect(await found(study)).toEqual(['4:38 few-replications', '5:10 chart-without-interval'])
  })

  it('lets a study accept a finding with a reason, and still knows of it', async () => {
    const study = await read(
      'run: { warmUp: 500s, horizon: 5500s, replications: 4 }\naccept: { few-replications: a quick look }\n',
    )
    const findings = lintVariant(study, nowhere)
    expect(findings.map(({ code, accepted }) => [code, accepted])).toEqual([['few-replications', 'a quick look']])
    expect(openFindings(findings)).toEqual([])
  })

  it('names each rule once, with a reason that is a sentence', () => {
    expect(new Set(lintRules.map(({ code }) => code)).size).toBe(lintRules.length)
    for (const { why } of lintRules) expect(why).toMatch(/^[A-Z].*\.$/)
  })
})

describe('lint of results', () => {
  const textsOf = (code: string, of: LintSubject): string[] => {
    const texts: string[] = []
    resultRules.find((each) => each.code === code)!.find(of, (_, text) => texts.push(text))
    return texts
  }
  const row = (servers: number, estimate: number, flags: string[] = []): SummaryRow => ({
    study: 'wait',
    point: `p${servers}`,
    factors: { servers },
    metric: 'meanWait',
    unit: 's',
    estimate,
    low: estimate,
    high: estimate,
    confidence: 0.95,
    method: 'replication-t',
    replications: 10,
    flags,
  })
  const runs = (fingerprints: string[], stop = 'horizon') =>
    fingerprints.map((fingerprint, replication) => ({
      id: `${replication}`,
      point: 'p',
      replication,
      factors: {},
      responses: {},
      stop,
      fingerprint,
    }))
  const subject = (study: Study, summary: SummaryRow[], rows = runs([])) => ({
    study,
    results: { folder: 'r', description: study.description, summary, runs: rows },
  })
  const study = read(`vary: { servers: [10, 11] }\n${run}`)
  const own = (one: Study): Study => ({ ...one, model: { ...one.model, program: 'own' } })

  it.each([
    ['failed-runs', [], runs(['a', ''], 'error'), 1],
    ['failed-runs', [], runs(['a', 'b']), 0],
    ['equal-replications', [], runs(['a', 'b', 'a']), 1],
    ['equal-replications', [], runs(['a', 'b', 'c']), 0],
    ['factor-without-effect', [row(10, 1), row(11, 1)], runs([]), 1],
    ['factor-without-effect', [row(10, 1), row(11, 1.5)], runs([]), 0],
    ['short-run', [row(10, 1, ['SHORT']), row(11, 1)], runs([]), 1],
    ['short-run', [row(10, 1, ['CENSORED=5']), row(11, 1, ['CENSORED=2', 'MORE-THAN=1'])], runs([]), 2],
    ['wide-intervals', [row(10, 1, ['WIDE'])], runs([]), 1],
    ['wide-intervals', [row(10, 1, ['CENSORED=5', 'WIDE'])], runs([]), 0],
  ] as const)('%s looks at what came out', async (code, summary, rows, count) => {
    expect(textsOf(code, subject(own(await study), [...summary], rows))).toHaveLength(count)
  })
  it.each(['factor-without-effect', 'equal-replications'])('%s suspects only the code of the user', async (code) => {
    const alike = (one: Study) => textsOf(code, subject(one, [row(10, 1), row(11, 1)], runs(['a', 'a'])))
    expect(alike(await study)).toEqual([])
    const system = { clients: { part: 'open-clients', calls: 'web' }, web: { part: 'station' } }
    const web = await parseStudy({ name: 'web', file: 'web.yaml' }, JSON.stringify({ system }))
    const { content } = web
    const model = { ...own(await study).model, system: web.model.system! }
    expect(alike({ ...(await study), model, content })).toEqual([])
    const withPart = { ...content, system: { ...system, web: { part: './web.ts' } } }
    expect(alike({ ...(await study), model, content: withPart })).toHaveLength(1)
  })
  it('names design points by their factors', async () => {
    const twins = runs(['a', 'a']).map((one) => ({ ...one, factors: { servers: 11 } }))
    const of = subject(own(await study), [row(10, 1, ['SHORT']), row(11, 1)], twins)
    expect(textsOf('short-run', of)).toEqual([expect.stringContaining('(SHORT): servers=10. ')])
    expect(textsOf('equal-replications', of)).toEqual([expect.stringContaining('0 and 1 at servers=11 are')])
  })
  it('names parts that cannot bear their load, from what is known beforehand and from runs', async () => {
    const shop = await parseStudy(
      { name: 'shop', file: 'shop.yaml' },
      `title: Shop
system:
  visitors: { part: closed-clients, number: 100, calls: mails }
  clients: { part: open-clients, rate: 100/s, calls: jobs }
  jobs: { part: queue, calls: worker }
  worker: { part: station, servers: 10, work: 50ms }
  mails: { part: queue, calls: page }
  page: { part: cache, calls: sender }
  sender: { part: station, work: 1s }
vary: { jobs.consumers: [1, 10] }
run: { warmUp: 10s, horizon: 60s, replications: 5 }
`,
    )
    const before = openFindings(lintVariant(shop, nowhere)).map(({ code, line, text }) => [line, code, text])
    expect(before).toEqual([
      [
        5,
        'overloaded-part',
        'jobs is overloaded at 1 of 2 design points: 100/s arrive at jobs.consumers=1, and it handles 20/s (consumers: 1). jobs.consumers=6 would be enough.',
      ],
    ])
    const remark = { kind: 'censored', subject: 'mails', text: 'mails cannot.' } as const
    const ran = (replication: number, remarks: readonly (typeof remark)[]) =>
      ({ point: 'a', replication, remarks }) as unknown as RunRecord
    const told = (records: RunRecord[]) =>
      lintSummary(shop, 'r', [], overloadedParts(records)).flatMap(({ text }) => (text.startsWith('mails') ? text : []))
    expect(told([ran(0, [remark]), ran(1, [remark]), ran(2, [])])).toEqual([
      'mails cannot. (Seen at 1 of 2 design points.)',
    ])
    expect(told([ran(0, [remark]), ran(1, []), ran(2, [])])).toEqual([])
    // The part that it waits for has been reported already.
    const waits = { ...remark, causes: ['jobs'] }
    expect(told([ran(0, [waits]), ran(1, [waits]), ran(2, [waits])])).toEqual([])
  })

  it('says how many replications would show an effect that is hidden by chance', async () => {
    const drawn = await read(
      `vary: { servers: [10, 11, 12] }\n${run}charts: [{ id: a, kind: line, x: servers, y: meanWait }]\n`,
    )
    const within = (servers: number, estimate: number, halfWidth: number): SummaryRow => ({
      ...row(servers, estimate),
      low: estimate - halfWidth,
      high: estimate + halfWidth,
    })
    const found = (halfWidth: number, ...estimates: number[]) => {
      const summary = estimates.map((estimate, i) => within(10 + i, estimate, halfWidth))
      return lintSummary(drawn, 'r', summary).map(({ text }) => text)
    }
    // Ten replications give 2.262 standard errors. To be 0.1 wide where it is 0.4 an interval takes about 1.96² / 2.262² x 16 as many.
    expect(found(0.4, 1, 1.1, 1.2)).toEqual([expect.stringMatching(/± 400ms, the means 200ms apart. .* 120 replic/)])
    expect(found(0.1, 1, 1.1, 1.2)).toEqual([])
    // No effect worth the name, and known so.
    expect(found(0.04, 1, 1.001, 1.002)).toEqual([])
    // Equal up to rounding.
    expect(found(0.4, 0.3, 0.1 + 0.2, 0.3)).toEqual([])
    // No effect, and not known: until the interval is 5 % of the mean.
    expect(found(0.4, 1, 1.001, 1.002)).toEqual([expect.stringMatching(/about 480 replications/)])
  })

  it('warns of a latency that only few requests have', async () => {
    const shop = await parseStudy(
      { name: 'shop', file: 'shop.yaml' },
      `system: { a: { part: open-clients, calls: web }, b: { part: open-clients, calls: web }, web: { part: station } }
measure: [a.p99Latency, b.p99Latency]`,
    )
    const of = (metric: string, ...flags: string[]) => ({ ...row(10, 1), metric, flags })
    const found = async (success: number) =>
      textsOf('latency-of-few', subject(shop, [of('a.p99Latency', `UNANSWERED=${1 - success}`), of('b.p99Latency')]))
    expect(await found(0.98)).toEqual([expect.stringContaining('and a.p99Latency covers only those')])
    expect(await found(0.995)).toEqual([])
  })

  it.each([
    ['meanLatency', 'rejection', 1],
    ['throughput', 'rejection', 0],
    ['throughput', 'processes', 1],
  ])('wants the failures where the latency is: with a chart of %s, and %s measured', async (y, other, count) => {
    const text = `model: servers/organisation\ntitle: T\nvary: { cores: [1, 2] }\nmeasure: [meanLatency, throughput, ${other}]
charts: [{ id: a, kind: line, x: cores, y: ${y} }]`
    const rows = [{ ...row(10, 1), metric: 'meanLatency', flags: ['UNANSWERED=0.3'] }]
    const server = await parseStudy({ name: 'server', file: 'server.yaml' }, text)
    expect(textsOf('latency-of-few', subject(server, rows))).toHaveLength(count)
  })

  it("is told by a sweep itself where a factor changes nothing in a user's model, unless the study accepts that", async () => {
    const flat = [row(10, 1), row(11, 1)]
    expect(lintSummary(own(await study), 'r', flat).map(({ code }) => code)).toEqual(['factor-without-effect'])
    expect(lintSummary(own(await study), 'r', [row(10, 1), row(11, 2)])).toEqual([])
    const accepting = read(`vary: { servers: [10, 11] }\naccept: { factor-without-effect: meant so }\n${run}`)
    expect(lintSummary(own(await accepting), 'r', flat)).toEqual([])
  })
})
