import { describe, expect, it } from 'vitest'
import {
  Baulked,
  Deadlock,
  Interrupted,
  laws,
  parseLaw,
  Preempted,
  Rejected,
  Reneged,
  Simulation,
  SimulationError,
  TimedOut,
} from './index.ts'

it.each([
  new Interrupted('fire'),
  new Preempted('desk', 2, 'chief'),
  new Reneged('resource "desk"', 3),
  new Rejected('Resource "desk"', 'is full'),
  new Baulked('Resource "desk"', 4),
  new Deadlock('lock x', 2),
  new TimedOut(1, 2, 0.5),
])('what happens in a model by the thousand says what it is, and looks for no calls: %s', (error) => {
  expect(error).toBeInstanceOf(SimulationError)
  expect(error.stack).toMatch(error.message)
  expect(error.stack).not.toContain('\n')
  expect(error.message).not.toBe('')
})

it('a mistake still tells where it was made', () => {
  expect(new SimulationError('a delay of -1 s').stack).toContain('errors.test')
})

describe('what is no number where one belongs', () => {
  const sim = new Simulation({ seed: 'errors' })
  const stream = sim.stream('any')
  // Programs without types can do all this.
  const given = (value: unknown): never => value as never

  it.each<[string, () => unknown]>([
    ['run, until = {"until":20}: expected a number of seconds, as in run(20).', () => sim.run(given({ until: 20 }))],
    ['Cannot schedule {"at":1} s ahead', () => sim.schedule(given({ at: 1 }), () => {})],
    ['exponential(mean = [5,6]): expected a finite number > 0.', () => stream.exponential(given([5, 6]))],
    ['normal(mean = "5" (text), sd = 1): expected a finite mean', () => stream.normal(given('5'), 1)],
    ['uniform(low = "1" (text), high = 2): expected finite numbers', () => stream.uniform(given('1'), 2)],
    ['record({"x":1}): expected a finite number.', () => sim.tally('x').record(given({ x: 1 }))],
    ['Law exponential, mean = a function: expected', () => laws.exponential(given(() => 1))],
    [
      'parseLaw("exponential(5ms)", undefined): expected a function that reads "5ms"',
      () => parseLaw('exponential(5ms)', given(undefined)),
    ],
    ['parseLaw(5): expected a string', () => parseLaw(given(5), Number)],
  ])('is shown as it is: %s', (message, call) => {
    expect(call).toThrow(message)
  })
})
