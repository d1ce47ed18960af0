import { expect, it } from 'vitest'
import { resolveParameters } from '../../framework/model/resolve.ts'
import { testCombinations } from '../../framework/testing/combinations.ts'
import model from './model.ts'

testCombinations(model, {
  takes: [
    { fastShare: 0.5, slowShare: 0.5 },
    { regularSlots: 0, optimisticSlots: 1 },
    { oneClub: 5, arrivals: 'poisson', pieces: 2 },
    { transferUnit: 'block', roundTrip: '100ms' },
  ],
  refuses: [
    [{ fastShare: 0.5, slowShare: 0.6 }, 'expected at most 1'],
    [{ regularSlots: 0, optimisticSlots: 0 }, 'no peer would upload'],
    [{ oneClub: 5, arrivals: 'poisson', pieces: 1 }, 'expected 0, or poisson and 2 pieces'],
    [{ oneClub: 5, pieces: 2 }, 'expected 0, or poisson'],
    [{ transferUnit: 'piece', roundTrip: '100ms' }, 'remove transferUnit'],
    [{ transferUnit: 'block', roundTrip: '10s', chokeInterval: '10s' }, 'expected a shorter round trip'],
  ],
})

it('client: libtorrent has the defaults of like: libtorrent', () => {
  const valuesWith = (given: Record<string, string>) => resolveParameters(model, given).values
  expect(valuesWith({ client: 'libtorrent' })).toEqual({ ...valuesWith({ like: 'libtorrent' }), like: 'none' })
})

it('shows no closed form of a server whose blocks wait for round trips', () => {
  const server = { distribution: 'client-server', transferUnit: 'block' }
  const formAt = (roundTrip: number) =>
    model.theory!.meanDownload!(resolveParameters(model, { ...server, roundTrip }).resolved)
  expect([formAt(0), formAt(1)]).toEqual([expect.any(Number), undefined])
})
