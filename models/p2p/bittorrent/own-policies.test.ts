import { describe, expect, it } from 'vitest'
import { choking, definePolicy, pieceSelection } from '../../framework/policies/index.ts'
import { simulate } from '../../framework/index.ts'
import model from './model.ts'

const swarm = { leechers: 12, pieces: 40, fileSize: '10MB', fastShare: 0.3, afterDownload: 'stay' } as const
const run = (parameters: object, replication = 0) =>
  simulate(model, { parameters: { ...swarm, ...parameters }, seed: 'plain', replication, warmUp: 0, horizon: 1500 })
    .responses

describe.each([{}, { transferUnit: 'block' }, { snubAfter: 30, freeRiderShare: 0.2 }])('with %j', (setting) => {
  it.each([
    ...(['rarest', 'random', 'in-order'] as const).map((name) => [
      'pieceSelection',
      name,
      pieceSelection.builtIn[name],
    ]),
    ...(['rate', 'pairwise', 'random'] as const).map((name) => ['leecherChoking', name, choking.builtIn[name]]),
    ...(['fastest', 'round-robin'] as const).map((name) => ['seedChoking', name, choking.builtIn[name]]),
  ] as [string, string, object][])('the fast path of %s = %s agrees with its plain form', (parameter, name, plain) => {
    // The fast path of the random choker calls all its slots optimistic, which the choker of a new seed would notice.
    const given = { ...setting, ...(name === 'random' && { afterDownload: 'leave' }) }
    expect(run({ ...given, [parameter]: plain })).toMatchObject(run({ ...given, [parameter]: name }))
  })
})

it.each([1, 2, 3, 4])(
  'a neighbour that snubs gets no regular slot from the plain form either, in run %i',
  (replication) => {
    const given = { snubAfter: 30, freeRiderShare: 0.2, transferUnit: 'piece' }
    expect(run({ ...given, leecherChoking: choking.builtIn.rate }, replication)).toMatchObject(run(given, replication))
  },
)

it('is not changed by what a picker does to its candidates', () => {
  const careless = definePolicy(pieceSelection, (candidates) => candidates.splice(0)[0]!)
  expect(run({ pieceSelection: careless })).toMatchObject(run({ pieceSelection: 'in-order' }))
})

it('lets a choker keep all its uploads to itself', () => {
  expect(run({ leecherChoking: () => [], afterDownload: 'leave' })['originShare']).toBe(1)
})

it('gives a picker that only calls the built-in one the same run under libtorrent', () => {
  const like = { like: 'libtorrent', blocksPerPiece: 4, fileSize: '2560KiB' }
  const wrapper = definePolicy(pieceSelection, { start: (context) => pieceSelection.builtIn.rarest.start(context) })
  expect(run({ ...like, pieceSelection: wrapper })).toMatchObject(run(like))
})

it("warns that a choker replaces libtorrent's timers too", () => {
  const parameters = { ...swarm, fastShare: 0, like: 'libtorrent', leecherChoking: choking.builtIn.rate } as const
  expect(simulate(model, { parameters, horizon: 1 }).remarks).toContainEqual(
    expect.objectContaining({ subject: 'choking' }),
  )
})
