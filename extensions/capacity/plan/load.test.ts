import { describe, expect, it } from 'vitest'
import { loadOfFaults, readLoad } from './load.ts'

describe('a load', () => {
  it.each([
    ['3x', { by: 3 }],
    ['x1.5', { by: 1.5 }],
    ['+50%', { by: 1.5 }],
    ['-20%', { by: 0.8 }],
    ['300%', { by: 3 }],
    ['2700rps', { rate: 2700 }],
    ['60/min', { rate: 1 }],
  ])('%s is read', (text, load) => expect(readLoad(text)).toEqual(load))

  it.each(['3', '', 'x', '0x', '-3x', '-100%', '3 apples', 'Infinityx', '1.2.3x'])('"%s" is refused', (text) =>
    expect(() => readLoad(text)).toThrow('3x'),
  )

  const window = { warmUp: 60, horizon: 900 }
  const of = ['shoppers']
  const given = { clients: ['shoppers'], window, stated: window, usualRate: 100 }
  const crash = { kind: 'crash', parts: ['web'], at: 300 } as const
  const load = { kind: 'load', parts: ['shoppers'], by: 2, at: 120, for: 60 } as const

  it('takes the place of that among the faults, at its time', () => {
    const asked = { ...load, by: 3, for: 600 }
    expect(loadOfFaults([crash, load], { ...given, load: { rate: 300 }, lasts: 600 })).toEqual({
      faults: [crash, asked],
      at: 120,
      until: 720,
      by: 3,
      of,
      ends: true,
      isPermanent: false,
    })
  })

  it('is that of the faults where nothing else is asked for, with all that come at a time', () => {
    const other = { ...load, at: 150, by: 4 }
    const faults = [load, other]
    expect(loadOfFaults(faults, given)).toEqual({
      faults,
      at: 120,
      until: 210,
      by: 8,
      of,
      ends: true,
      isPermanent: false,
    })
  })

  it('is measured from its start if it never ends, and refused if a stated run ends before that', () => {
    const late = { kind: 'load', parts: of, by: 10, at: 3600 } as const
    expect(loadOfFaults([late], { ...given, stated: {} })).toMatchObject({ at: 3600, until: 4440, by: 10 })
    expect(() => loadOfFaults([late], given)).toThrow('begins at 3600 s, and its runs end at 900 s')
  })

  it('is not changed by another that begins after a stated run', () => {
    const late = { ...load, by: 10, at: 3600 }
    expect(loadOfFaults([load, late], given)).toEqual(loadOfFaults([load], given))
    for (const lasts of [undefined, 60]) {
      const asked = { ...given, load: { by: 3 }, lasts }
      expect(loadOfFaults([late], asked)).toEqual(loadOfFaults([], asked))
    }
  })

  it('is that of the clients with the highest factor', () => {
    const faults = [load, { ...load, parts: ['admins'], by: 5 }]
    expect(loadOfFaults(faults, { ...given, clients: ['shoppers', 'admins'] })).toMatchObject({ by: 5, of: ['admins'] })
  })

  it('stays where nobody says how long it lasts', () => {
    const permanent = { at: 60, until: 900, by: 3, of, ends: false, isPermanent: true, faults: [] }
    expect(loadOfFaults([], { ...given, load: { by: 3 } })).toEqual(permanent)
  })
})
