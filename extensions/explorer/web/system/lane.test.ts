import { expect, it } from 'vitest'
import { Lane } from './lane.ts'

it('has no dots of a kind whose rate has fallen to 0', () => {
  const lane = new Lane([
    [0, 0],
    [300, 0],
  ])
  const drawn = (): boolean[] => {
    const paths = ['', '', '']
    lane.draw(paths)
    return paths.map((path) => path !== '')
  }
  lane.move([50, 50, 0], 100, 1)
  expect(drawn()).toEqual([true, true, false])
  lane.move([50, 0, 0], 100, 0.01)
  expect(drawn()).toEqual([true, false, false])
  lane.move([0, 0, 0], 100, 0.01)
  expect(drawn()).toEqual([false, false, false])
})
