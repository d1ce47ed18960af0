import { inspect } from 'node:util'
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
  Resource,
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

describe('an outcome', () => {
  it.each([
    [new Interrupted(), undefined, 'Interrupted', { name: 'Interrupted' }],
    [new Interrupted(7), 7, 'Interrupted: 7', { name: 'Interrupted' }],
    [
      new Reneged('resource "desk"', 3),
      'patience of 3 s with resource "desk" has run out',
      'Interrupted: patience of 3 s with resource "desk" has run out',
      { name: 'Reneged', patience: 3 },
    ],
    [
      new Preempted('desk', 2, 'chief'),
      'lost resource "desk" to process "chief"',
      'Interrupted: lost resource "desk" to process "chief"',
      { name: 'Preempted', resource: 'desk', since: 2, by: 'chief' },
    ],
  ])('is an error with a cause, a message and no other fields than its own: %s', (error, cause, message, fields) => {
    expect(error).toBeInstanceOf(Error)
    expect(Object.prototype.toString.call(error)).toBe('[object Error]')
    expect([error.cause, error.message, { ...error }]).toEqual([cause, message, fields])
    expect(inspect(error)).toContain(`${fields.name}: ${message}`)
  })

  it('builds no message until it is read', () => {
    let built = 0
    const error = new Interrupted({ toString: () => `fire ${++built}` })
    expect(built).toBe(0)
    expect(error.message).toBe('Interrupted: fire 1')
  })

  it('can be given another message, cause and stack', () => {
    const error = new Reneged('resource "desk"', 3)
    const changes = { message: 'too slow', cause: 1, stack: 'here' }
    const { message, cause, stack } = Object.assign(error, changes)
    expect({ message, cause, stack }).toEqual(changes)
  })

  it('can be printed as a copy, such as test frameworks make', () => {
    expect(inspect(Object.create(Reneged.prototype, { name: { value: 'Reneged' } }))).toContain('Reneged')
  })

  it('names the process, the time and the resource if nobody catches it', () => {
    const sim = new Simulation({ seed: 'errors' })
    const desk = new Resource(sim, { name: 'desk', capacity: 1 })
    function* customer() {
      yield* desk.serve(5, { patience: 2 })
    }
    sim.spawn(customer(), 'first')
    sim.spawn(customer(), 'second')
    expect(() => sim.run()).toThrow(
      'Process "second" failed at t=2 s: Reneged: Interrupted: patience of 2 s with resource "desk" has run out',
    )
  })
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
    ['Distribution exponential, mean = a function: expected', () => laws.exponential(given(() => 1))],
    [
      'parseLaw("exponential(5ms)", undefined): expected a function that reads "5ms"',
      () => parseLaw('exponential(5ms)', given(undefined)),
    ],
    ['parseLaw(5): expected a string', () => parseLaw(given(5), Number)],
  ])('is shown as it is: %s', (message, call) => {
    expect(call).toThrow(message)
  })
})
