import { describe, expect, it } from 'vitest'
import { checkClaims } from '../../analysis/claims/check-claims.ts'
import { contrasts } from '../../analysis/contrast.ts'
import { runRow } from '../../analysis/csv/run-row.ts'
import { amount, defineModel } from '../../models/framework/model/definition.ts'
import { onDisk } from '../study/files/library.ts'
import { readClaim } from '../study/metrics/read-claim.ts'
import { StudyText } from '../study/text/text.ts'
import { resolveStudy } from '../study/resolve.ts'
import { sweep } from './index.ts'

const run = { warmUp: 5, horizon: 55, replications: 4 }
const server = { part: 'station', work: 'exponential(50ms)' }
const clients = { part: 'open-clients', rate: 5, calls: 'server' }

/** A model whose time is `k` times a factor, and whose name is always the same. */
const times = (factor: number) =>
  defineModel({
    name: 'test/times',
    title: 'A multiple',
    source: 'None',
    parameters: { k: amount(1, '1', 'Multiplier.') },
    metrics: { delay: { unit: 's', doc: 'Delay.' } },
    run: { horizon: 1, replications: 4 },
    build: (sim, p) => () => ({ delay: factor * p.k + sim.stream('noise').uniform(0, 1) }),
  })

describe('variants', () => {
  it('have the runs of the same studies alone', async () => {
    const closed = { part: 'closed-clients', number: 3, think: 0.2, calls: 'server' }
    const { runs } = await sweep({
      system: { clients, server },
      fix: { 'server.servers': 1 },
      run,
      variants: {
        closed: { system: { clients: closed } },
        two: { system: { server: { servers: 2 } }, run: { horizon: 30 } },
        queue: { model: 'queueing/mmc', fix: null },
      },
    })
    const alone = [
      await sweep({ system: { clients: closed, server }, run }),
      await sweep({ system: { clients, server: { ...server, servers: 2 } }, run: { ...run, horizon: 30 } }),
      await sweep({ model: 'queueing/mmc', run }),
    ]
    const essence = (all: typeof runs) => all.map(({ id, fingerprint, responses }) => [id, fingerprint, responses])
    expect(essence(runs)).toEqual(alone.flatMap((one) => essence(one.runs)))
  })

  it('give a common name to a mean, its percentiles and its distribution', async () => {
    const results = await sweep({
      system: { server },
      run,
      variants: {
        a: { system: { clients }, metrics: { latency: 'clients.latency' } },
        b: { system: { users: clients }, metrics: { p99Latency: 'users.p99Latency' } },
      },
      measure: ['p90Latency', 'meanLatency'],
      charts: [{ id: 'cdf', kind: 'cdf', x: 'latency', by: 'variant' }],
    })
    for (const [variant, part, metric] of [
      ['a', 'clients', 'meanLatency'],
      ['a', 'clients', 'p90Latency'],
      ['b', 'users', 'p90Latency'],
    ] as const)
      expect(results.estimate(metric, { variant })).toEqual({
        ...results.estimate(`${part}.${metric}`, { variant }),
        metric,
      })
    expect(new Set(results.csv('distributions').match(/^\w+/gm))).toEqual(new Set(['variant', 'a', 'b']))
  })

  it('compare one that lacks a factor with each level of the other, in pairs', async () => {
    const { description, runs, summary } = await sweep({
      vary: { k: [1, 2, 4] },
      variants: { theirs: { model: times(3), fix: { k: 1 } }, mine: { model: times(1) } },
    })
    expect(summary.map(({ factors }) => factors['k'])).toEqual(['', 1, 2, 4])
    const verdicts = (at?: string) => {
      const claim = {
        claim: 'Faster.',
        expect: "delay[variant == 'mine'] < delay[variant == 'theirs']",
        ...(at && { at }),
      }
      return checkClaims(description, runs, [claim], '', readClaim, summary)[0]!.places.map(({ verdict }) => verdict)
    }
    expect([verdicts(), verdicts('k < 3')]).toEqual([
      ['PASS', 'PASS', 'FAIL'],
      ['PASS', 'PASS'],
    ])
    const ofAll = { claim: 'Quick.', expect: 'delay < 2.5s', at: 'k == 1' }
    expect(checkClaims(description, runs, [ofAll], '', readClaim, summary)[0]!.places).toHaveLength(2)
    const found = contrasts(
      description,
      runs.map((one) => runRow(description, one)),
      { factor: 'variant', baseline: 'theirs', metrics: ['delay'] },
    )
    expect(found.map(({ mean, halfWidth }) => [mean, halfWidth])).toEqual(
      [-2, -1, 1].map((mean) => [expect.closeTo(mean), expect.closeTo(0)]),
    )
  })
})

it.each([
  ['vary: { servers: [1, 2] }', /:4:9: variant "b": .*servers/],
  ['charts: [{ id: c, kind: bar, x: variant, y: meanWait }]', /:4:10: variant "b" has no metric "meanWait"/],
  ['claims: [{ claim: c, expect: meanHops < 9 }]', /:4:30: variant "a" has no metric "meanHops"/],
  ['measure: [meanWait, meanHops, meanWiat]', /:4:31: no variant has a metric "meanWiat"/],
  [
    '  c: { model: queueing/mmc, metrics: { meanHops: meanWait } }\nmeasure: [meanWait, meanHops]',
    /:5:21: .* in hops for "b", but a metric in s for "c"/,
  ],
  ['  a: { model: p2p/kademlia }', /:4:3: /],
  ['  c: { model: queueing/mmc, fix: { servers: -1 } }', /:4:45: variant "c": fix.servers is -1/],
  ['  c: { modle: queueing/mmc }', /:4:8: unknown key "modle" in a variant/],
  ['  c: { model: queueing/mmc, run: { seed: 2 } }', /:4:36: all variants share "seed"/],
  [Array.from({ length: 99 }, (_, i) => `  v${i}:`).join('\n'), /101 variants; expected at most 100/],
])('refuses a study with its place, before any run: case %#', async (more, message) => {
  const text = `variants:\n  a: { model: queueing/mmc }\n  b: { model: p2p/chord }\n${more}\n`
  await expect(async () =>
    resolveStudy({ name: 's', source: new StudyText('s.yaml', text), library: onDisk('.') }),
  ).rejects.toThrow(message)
})

it('keeps the order of variants whose names are numbers', async () => {
  const text = new StudyText('s.yaml', 'model: queueing/mmc\nvariants: { z: {}, 10: {}, 2: {} }')
  expect(
    (await resolveStudy({ name: 's', source: text, library: onDisk('.') })).description.factors[0]!.levels,
  ).toEqual(['z', 10, 2])
})

it('says which levels a claim could not compare', async () => {
  const { description, runs } = await sweep({
    variants: { a: { model: times(1), vary: { k: [1, 2] } }, b: { model: times(2), vary: { k: [1] } } },
  })
  const claim = { claim: 'Faster.', expect: "delay[variant == 'a'] < delay[variant == 'b']" }
  expect(checkClaims(description, runs, [claim], '', readClaim)[0]).toMatchObject({
    verdict: 'PASS',
    leftOut: [{ variant: 'a', k: 2 }],
  })
  const checked = (text: string) => checkClaims(description, runs, [{ ...claim, expect: text }], '', readClaim)[0]!
  expect(checked('delay[k == 2] > 1s').leftOut).toEqual([{ variant: 'b', k: 1 }])
  // Each comparison is judged wherever it has its points.
  expect(checked(`${claim.expect} and delay[variant == 'a'] < 1s`).places).toMatchObject([
    { relation: 0, verdict: 'PASS' },
    { relation: 1, factors: { k: 1 } },
    { relation: 1, factors: { k: 2 }, verdict: 'FAIL' },
  ])
})
