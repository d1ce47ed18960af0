import { expect, it } from 'vitest'
import { simulate } from '../../framework/index.ts'
import { blockSizesOf } from './block-sizes.ts'
import model from './model.ts'

const run = (parameters: object) => simulate(model, { parameters: { ...parameters }, horizon: Infinity }).responses

const longPath = { leechers: 1, fileSize: '102400KiB', seedUpload: '100Mbps', download: '100Mbps' }
/** The time of 16 KiB at 100 Mbit/s, s. */
const blockTime = (8 * 16_384) / 100e6

// 6400 blocks go five at a time. Each round takes a round trip and one block, and the last round four more: 129.7 s.
it.each([50, 100, 400])('a download over a long path takes 129.7 s in %i pieces', (pieces) => {
  const { meanDownload } = run({ ...longPath, pieces, 'network.latency': '50ms' })
  expect(meanDownload).toBeCloseTo(1280 * (0.1 + blockTime) + 4 * blockTime, 6)
})

it('a round trip that is short beside a large piece still empties the pipeline', () => {
  const { meanDownload } = run({ ...longPath, pieces: 10, 'network.latency': '10ms' })
  expect(meanDownload).toBeCloseTo(1280 * (0.02 + blockTime) + 4 * blockTime, 6)
})

it.each([
  ['a multiple of 16 KiB', 32_768, undefined, [2, 16_384, 16_384]],
  ['no multiple of 16 KiB', 40_000, undefined, [3, 16_384, 7232]],
  ['less than 16 KiB', 1000, undefined, [1, 1000, 1000]],
  ['a stated number of blocks', 40_000, 2, [2, 20_000, 20_000]],
])('the blocks of a piece of %s add up to the piece', (_, pieceSize, blocksPerPiece, expected) => {
  const sizes = blockSizesOf({ fileSize: 10 * pieceSize, pieces: 10, blocksPerPiece })
  expect([sizes.blocksPerPiece, sizes.blockBits / 8, sizes.lastBlockBits / 8]).toEqual(expected)
})

it.each([
  [10, 30],
  [400, 400],
])('a file of 400 kB in %i pieces takes %i requests', (pieces, requests) => {
  const oneByOne = { ...longPath, fileSize: '400kB', pieces, pipeline: 1, roundTrip: 0.1 }
  expect(run(oneByOne)['meanDownload']).toBeCloseTo(requests * 0.1 + 3.2e6 / 100e6, 9)
})

it.each([{ transferUnit: 'block', chokeAt: 'at-once' }, { like: 'libtorrent' }])(
  'with %j and short last blocks, the data that is not wasted is one file for each leecher',
  (client) => {
    const swarm = { ...client, leechers: 6, fileSize: '2MB', pieces: 50, seedUpload: '400kbps' }
    const { downloadUse, meanDownload, waste } = run(swarm) as Record<string, number>
    expect(waste).toBeGreaterThan(0)
    // Waste is rounded to whole bits when a connection of libtorrent closes.
    expect((downloadUse! * 1.5e6 * meanDownload! * (1 - waste!)) / 16e6).toBeCloseTo(1, 5)
  },
)

it.each([
  [{ fileSize: '100GB', leechers: 100 }, 'expected at most 100000000 in all'],
  [{ fileSize: '2GB', pieces: 1 }, 'Raise pieces'],
])('refuses the blocks that auto chooses for %j', (large, message) => {
  expect(() => run({ ...longPath, ...large, 'network.latency': '50ms' })).toThrow(message)
})

it('a stated number of blocks, or whole pieces, allow a file of any size', () => {
  for (const unit of [{ blocksPerPiece: 2 }, { transferUnit: 'piece' }])
    expect(run({ ...longPath, ...unit, fileSize: '2TB', chokeInterval: '1h' })['meanDownload']).toBeCloseTo(160_000, 3)
})
