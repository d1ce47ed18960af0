import { expect, it } from 'vitest'
import { shortHash } from '../../models/framework/values/hash.ts'
import { hiddenAsIn, hide, revealed, withoutHidden } from './hidden-values.ts'

it('puts the names of variables in place of their values in the message of a run', () => {
  const parameters = { 'api.env.A': hide('A', 'sesame'), 'api.env.B': hide('B', 'open sesame'), n: hide('N', 3) }
  expect(withoutHidden('3 tries with sesame and open sesame', { parameters })).toBe('3 tries with $A and $B')
})

it('knows a value by the fast hash that results of release 2.0 have', () => {
  const stored = `$TRIES@${shortHash('TRIES=4', 16)}`
  const point = { 'api.env.TRIES': hide('TRIES', 4) }
  expect([revealed(stored), hiddenAsIn(point, { 'api.env.TRIES': stored })]).toEqual(['4', point])
})
