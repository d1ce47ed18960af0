// In replication i of 100, a time ends after (i + 0.5) / 10 s. Mean and median are 5 s, and a fifth has ended at 2 s.
import { readFileSync, writeFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import type { CheckedClaim } from '../../../analysis/claims/check-claims.ts'
import { runHere, workInScratchFolder } from '../../testing/run-here.ts'

const model = `import { amount, choice, defineModel } from 'meanwhile/models'
export default defineModel({
  name: 'my/outage', title: 'Outage', source: 'our own',
  parameters: { says: choice(['nothing', 'infinity', 'elapsed', 'stop'], 'What.'), scale: amount(1, '1', 'Factor.') },
  metrics: { downtime: { unit: 's', doc: 'Seen.' }, planned: { unit: 's', doc: 'True.' } },
  run: { warmUp: 0, horizon: 2, replications: 100 },
  build(sim, p) {
    const planned = (p.scale * (Number(sim.seed.split('/')[1]) + 0.5)) / 10
    let downtime
    sim.schedule(planned, () => (downtime = sim.now))
    if (p.says === 'stop') sim.schedule(1.99, () => sim.stop())
    return () => ({ planned, downtime: downtime ?? { infinity: Infinity, elapsed: { moreThan: sim.now } }[p.says] })
  },
})`

workInScratchFolder('unended')
beforeAll(() => {
  writeFileSync('outage.ts', model)
  const metrics = 'metrics: { typical: median(downtime), spare: 10s - downtime }'
  writeFileSync('one.yaml', `model: ./outage.ts\n${metrics}\ncharts: [{ id: cdf, kind: cdf, x: downtime }]`)
  writeFileSync('two.yaml', 'model: ./outage.ts\nvary: { scale: [1, 3] }\ncharts: []')
})

const run = (line: string) => runHere(...line.split(' '))
function check(line: string, ...claims: string[]) {
  writeFileSync('claims.yaml', JSON.stringify({ claims: claims.map((claim) => ({ claim, expect: claim })) }))
  return run(`check ${line} --claims claims.yaml`)
}
const verdicts = async (out: string, ...claims: string[]) =>
  JSON.parse((await check(`${out} --json`, ...claims)).out).map(({ verdict }: CheckedClaim) => verdict)

describe.each([
  ['nothing', 1],
  ['infinity', 1],
  ['elapsed', 1.8],
])('a time that outlasts the run, of which the model says %s,', (says, bound) => {
  const set = `--set says=${says}`
  let table = ''
  beforeAll(async () => void (table = (await run(`sweep one.yaml ${set} --out ${says}`)).out), 60_000)

  it('is a lower bound in tables, as is its median', async () => {
    expect(table.match(/more than/g)).toHaveLength(2)
    expect((await run(`run one.yaml ${set}`)).out).toMatch(new RegExp(`downtime +more than ${bound}[.0]* ± 0\\.\\d+ s`))
  })

  it('has a distribution function that ends at a fifth', () => {
    expect(readFileSync(`${says}/charts/cdf.csv`, 'utf8').trim().split('\n').at(-1)).toContain(',0.2,')
  })

  it('decides only the claims that the bound decides', async () => {
    const open = ['downtime < 3s', 'downtime > 3s', 'typical < 3s', 'spare > 7s', 'downtime > 2 * planned - 2s']
    expect(await verdicts(says, ...open)).toEqual(open.map(() => 'UNDECIDED'))
    expect(await verdicts(says, 'downtime > 0.5s', 'downtime < 0.5s')).toEqual(['PASS', 'FAIL'])
  })

  it('limits the median, but not the mean, if it does so in few runs', async () => {
    await run(`sweep one.yaml ${set} --horizon 9.5s --out few-${says}`)
    const found = await verdicts(`few-${says}`, 'typical < 7s', 'downtime < 7s', 'spare > 3s')
    expect(found).toEqual(['PASS', 'UNDECIDED', 'UNDECIDED'])
  })

  it('is neither equivalent nor no worse', async () => {
    await run(`sweep one.yaml ${set} --set scale=1.001 --out near-${says}`)
    for (const gate of ['', ' --one-sided'])
      expect((await run(`compare ${says} near-${says} --metric downtime${gate}`)).out).toContain('MORE-THAN in B')
  })

  it('can lose a search for the smallest, and decides no other search', async () => {
    const best = (more: string) => run(`best two.yaml ${set} --out best-${says} --fresh ${more}`)
    expect((await best('--metric downtime --within 0.5s --horizon 2.5s')).out).toContain('Best: scale=1')
    expect((await best('--metric downtime --within 5% --largest --horizon 0.9s')).out).toContain('Undecided')
    expect((await best('--minimise scale --until downtime<5s --horizon 0.9s')).code).toBe(2)
  })
})

it('a lower bound is shown to be longer, but not shorter, than a time that has ended', async () => {
  const sweep = (out: string, more: string) => run(`sweep one.yaml --set says=elapsed ${more}--out ${out}`)
  await sweep('cut', '')
  await sweep('ended', '--horizon 40s ')
  await sweep('quick', '--set scale=0.01 ')
  expect((await run('compare quick cut --metric downtime')).out).toContain('CHANGED')
  for (const metric of ['downtime', 'spare'])
    expect((await run(`compare ended cut --metric ${metric}`)).out).toContain('MORE-THAN in B')
})

it('a gate does not pass a change that only the unfinished downloads would show', async () => {
  const swarm = 'leechers: 10, fileSize: 1MB, pieces: 10, slowShare: 20%, exactShares: true'
  writeFileSync('slow.yaml', `model: p2p/bittorrent\nfix: { ${swarm}, distribution: client-server }\ncharts: []`)
  for (const rate of ['2kbps', '1kbps'])
    await run(`sweep slow.yaml --set slowDownload=${rate} --horizon 100s --out ${rate}`)
  expect((await run('compare 2kbps 1kbps --one-sided --metric meanDownload')).out).toContain('CENSORED in B')
})

it('a limit gets no estimate from where lower bounds cross the threshold', async () => {
  const { out } = await run('limit one.yaml --vary scale --until downtime<1.5s --at-most 30')
  expect(out).toMatch(/^Largest scale with .*: undecided$/m)
})

it('a run that ends by itself without a time is only left out', async () => {
  await run('sweep one.yaml --set says=stop --out stop')
  expect(await verdicts('stop', 'downtime < 3s')).toEqual(['PASS'])
})

it('a claim that passes once the times have ended is shown at its closest point', async () => {
  await run('sweep two.yaml --horizon 40s --out long')
  expect((await check('long', 'downtime < 20s', 'downtime > 0')).out).toMatch(/scale=3.*PASS.*\n.*scale=1.*PASS/)
})
