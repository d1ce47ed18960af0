// In replication i of 100, a time ends after (i + 0.5) / 10 s. Mean and median are 5 s, and a fifth has ended at 2 s.
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { CheckedClaim } from '../../../analysis/claims/check-claims.ts'
import { installedCopy } from '../../testing/installed-copy.ts'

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

const copy = installedCopy()
beforeAll(() => {
  copy.write('outage.ts', model)
  const metrics = 'metrics: { typical: median(downtime), spare: 10s - downtime }'
  copy.write('one.yaml', `model: ./outage.ts\n${metrics}\ncharts: [{ id: cdf, kind: cdf, x: downtime }]`)
  copy.write('two.yaml', 'model: ./outage.ts\nvary: { scale: [1, 3] }\ncharts: []')
})
afterAll(() => copy.remove())

const run = (line: string) => copy.run(...line.split(' '))
function check(line: string, ...claims: string[]) {
  copy.write('claims.yaml', JSON.stringify({ claims: claims.map((claim) => ({ claim, expect: claim })) }))
  return run(`check ${line} --claims claims.yaml`)
}
const verdicts = (out: string, ...claims: string[]) =>
  JSON.parse(check(`${out} --json`, ...claims).out).map(({ verdict }: CheckedClaim) => verdict)

describe.each([
  ['nothing', 1],
  ['infinity', 1],
  ['elapsed', 1.8],
])('a time that outlasts the run, of which the model says %s,', (says, bound) => {
  const set = `--set says=${says}`
  let table = ''
  beforeAll(() => void (table = run(`sweep one.yaml ${set} --out ${says}`).out), 60_000)

  it('is a lower bound in tables, as is its median', () => {
    expect(table.match(/more than/g)).toHaveLength(2)
    expect(run(`run one.yaml ${set}`).out).toMatch(new RegExp(`downtime +more than ${bound} s`))
  })

  it('has a distribution function that ends at a fifth', () => {
    expect(readFileSync(`${copy.folder}/${says}/charts/cdf.csv`, 'utf8').trim().split('\n').at(-1)).toContain(',0.2,')
  })

  it('decides only the claims that the bound decides', () => {
    const open = ['downtime < 3s', 'downtime > 3s', 'typical < 3s', 'spare > 7s', 'downtime > 2 * planned - 2s']
    expect(verdicts(says, ...open)).toEqual(open.map(() => 'UNDECIDED'))
    expect(verdicts(says, 'downtime > 0.5s', 'downtime < 0.5s')).toEqual(['PASS', 'FAIL'])
  })

  it('limits the median, but not the mean, if it does so in few runs', () => {
    run(`sweep one.yaml ${set} --horizon 9.5s --out few-${says}`)
    const found = verdicts(`few-${says}`, 'typical < 7s', 'downtime < 7s', 'spare > 3s')
    expect(found).toEqual(['PASS', 'UNDECIDED', 'UNDECIDED'])
  })

  it('is neither equivalent nor no worse', () => {
    run(`sweep one.yaml ${set} --set scale=1.001 --out near-${says}`)
    for (const gate of ['', ' --one-sided'])
      expect(run(`compare ${says} near-${says} --metric downtime${gate}`).out).toContain('MORE-THAN in B')
  })

  it('can lose a search for the smallest, and decides no other search', () => {
    const best = (more: string) => run(`best two.yaml ${set} --out best-${says} --fresh ${more}`)
    expect(best('--metric downtime --within 0.5s --horizon 2.5s').out).toContain('Best: scale=1')
    expect(best('--metric downtime --within 5% --largest --horizon 0.9s').out).toContain('Undecided')
    expect(best('--minimise scale --until downtime<5s --horizon 0.9s').code).toBe(2)
  })
})

it('a lower bound is shown to be longer, but not shorter, than a time that has ended', () => {
  const sweep = (out: string, more: string) => run(`sweep one.yaml --set says=elapsed ${more}--out ${out}`)
  sweep('cut', '')
  sweep('ended', '--horizon 40s ')
  sweep('quick', '--set scale=0.01 ')
  expect(run('compare quick cut --metric downtime').out).toContain('CHANGED')
  for (const metric of ['downtime', 'spare'])
    expect(run(`compare ended cut --metric ${metric}`).out).toContain('MORE-THAN in B')
})

it('a gate does not pass a change that only the unfinished downloads would show', () => {
  const swarm = 'leechers: 10, fileSize: 1MB, pieces: 10, slowShare: 20%, exactShares: true'
  copy.write('slow.yaml', `model: p2p/bittorrent\nfix: { ${swarm}, distribution: client-server }\ncharts: []`)
  for (const rate of ['2kbps', '1kbps']) run(`sweep slow.yaml --set slowDownload=${rate} --horizon 100s --out ${rate}`)
  expect(run('compare 2kbps 1kbps --one-sided --metric meanDownload').out).toContain('CENSORED in B')
})

it('a limit gets no estimate from where lower bounds cross the threshold', () => {
  const { out } = run('limit one.yaml --vary scale --until downtime<1.5s --at-most 30')
  expect(out).toMatch(/^Largest scale with .*: undecided$/m)
})

it('a run that ends by itself without a time is only left out', () => {
  run('sweep one.yaml --set says=stop --out stop')
  expect(verdicts('stop', 'downtime < 3s')).toEqual(['PASS'])
})

it('a claim that passes once the times have ended is shown at its closest point', () => {
  run('sweep two.yaml --horizon 40s --out long')
  expect(check('long', 'downtime < 20s', 'downtime > 0').out).toMatch(/scale=3.*PASS.*\n.*scale=1.*PASS/)
})
