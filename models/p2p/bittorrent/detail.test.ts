import { expect, it } from 'vitest'
import { simulate } from '../../framework/index.ts'
import { valuesOf } from '../../framework/metrics/remark.ts'
import { atFirstDetail } from '../../framework/model/detail.ts'
import model from './model.ts'

const run = (parameters: object, horizon = 1e5) => simulate(model, { parameters: { ...parameters }, horizon })
const chosen = (parameters: object) => valuesOf(run(parameters, 1).detail ?? {})

const thin = { leechers: 20, pieces: 40, slowShare: '30%', slowUpload: '16kbps', slowDownload: '1500kbps' }
const fast = { leechers: 10, fileSize: '20MB', pieces: 80, upload: '20Mbps', download: '100Mbps', seedUpload: '50Mbps' }
const idle = { leechers: 10, slowShare: '50%', seedUpload: '20Mbps', download: '20Mbps' }

it.each([
  ['thin uplinks', thin, { transferUnit: 'block' }],
  ['a long round trip', { ...fast, 'network.latency': '100ms' }, { transferUnit: 'block' }],
  ['slow downlinks beside a fast seed', idle, { bandwidth: 'max-min' }],
])('with %s, auto gives the results of the finer setting and no warning', (_, swarm, finer) => {
  const { responses, remarks, detail } = run(swarm)
  expect(valuesOf(detail!)).toEqual(finer)
  expect(responses).toEqual(run({ ...swarm, ...finer }).responses)
  expect(remarks).toBeUndefined()
})

it.each([
  { leechers: 30, pieces: 40, uplinks: 'exponential(400kbps)' },
  { leechers: 20, pieces: 20, seedUpload: '20Mbps' },
  { roundTrip: '50ms' },
  { pipeline: 2 },
  { blocksPerPiece: 2 },
  { client: 'libtorrent', transferUnit: 'auto' },
])('auto chooses blocks with %j', (swarm) => {
  expect(chosen(swarm)).toMatchObject({ transferUnit: 'block' })
})

it.each([
  {},
  // As in the stored runs of 2.0.0.
  { blocksPerPiece: 16, transferUnit: 'auto' },
  { ...fast, 'network.latency': '1ms' },
  { ...thin, transferUnit: 'piece' },
  { ...idle, bandwidth: 'uplink-share' },
])('auto chooses nothing finer with %j', (swarm) => expect(chosen(swarm)).toEqual({}))

it('16 stated blocks are simulated, like any other number', () => {
  const swarm = { leechers: 20, fileSize: '20MB', blocksPerPiece: 16 }
  expect(run(swarm).responses).toEqual(run({ ...swarm, transferUnit: 'block' }).responses)
  expect(run(swarm).responses).not.toEqual(run({ ...swarm, transferUnit: 'auto' }).responses)
})

it('a design point names the unit of its runs, so that stored runs of whole pieces survive a new default of blocks', () => {
  const unitOf = (swarm: object) => atFirstDetail(model, { ...swarm, transferUnit: 'auto' })['transferUnit']
  expect([unitOf({}), unitOf(thin)]).toEqual(['piece', 'block'])
})
