import { describe, expect, it } from 'vitest'
import { ExpressionProblem, parseExpression } from './expression.ts'

const scope = { load: 0.5, servers: 4, service: 'exponential(0.01)', policy: 'fifo', warm: true, d: 3 }
const value = (text: string) => parseExpression(text, Object.keys(scope)).evaluate(scope)

/** Column (from 1) and message of the complaint about an expression. */
function complaint(text: string): string {
  try {
    value(text)
  } catch (error) {
    if (!(error instanceof ExpressionProblem)) throw error
    return `${error.offset + 1}: ${error.message}`
  }
  throw new Error('the expression was accepted')
}

describe('an expression', () => {
  it.each([
    ['1 + 2 * 3', 7],
    ['(1 + 2) * 3', 9],
    ['2 ** 3 ** 2', 512],
    ['-servers % 3', -1],
    ['load * servers / mean(service)', 200],
    ['variance(service) < 1', true],
    ['load < 0.9 && policy == "fifo"', true],
    ["policy != 'lifo' || load > 1", true],
    ['!warm', false],
    ['warm ? servers : 1', 4],
    ['min(servers, 3, 9) + max(1, 2)', 5],
    ['log2(8) + log10(1000) + sqrt(16)', 10],
    ['10ms', 0.01],
    ['5/s * 2', 10],
    ['90/min', 1.5],
    ['6/d', 2],
    ['64KiB + 1', 65_537],
    ['1Gbps / 8', 125_000_000],
    ['1e3 + .5', 1000.5],
    ['exponential(10ms / 2)', 'exponential(0.005)'],
    ['round(2.4) == 2 && abs(-1) == 1', true],
    ['load > 9/min(2, 30)', false],
    ['90/minute + 5 /min(1, 2)', 6.5],
    ['5k/s', 5000],
    ['2 ms + 1.5 s', 1.502],
    ['load < 99.9%', true],
    ['50% == load ? 7 % 4 : 7%4 + 1', 3],
    ['load < 1 and not servers < 4 or FALSE', true],
    ['not load < 1', false],
    ['not warm and not warm', false],
    ['not not warm == True', true],
    ['2 ** -1 - servers ** 2', -15.5],
    ['(0 - servers) ** 2', 16],
    ['1 < servers < 5', true],
    ['1 < servers < 5 > 6 or load > 1 > 0', false],
  ])('%s is %j', (text, expected) => {
    expect(value(text)).toBe(expected)
  })

  it('takes "unlimited" for more than any number', () => {
    const holds = (text: string, room: number | string): unknown => parseExpression(text, ['room']).evaluate({ room })
    expect(['unlimited', 3, 5].map((room) => holds('room >= 4', room))).toEqual([true, false, true])
    expect(['unlimited', 3].map((room) => holds("room == 3 or room == 'unlimited'", room))).toEqual([true, true])
    expect(['unlimited', 3].map((room) => holds('room == unlimited', room))).toEqual([true, false])
    expect(holds('room != 3', 'unlimited')).toBe(true)
  })

  it.each([
    ['5ms - 2 * latency', 0.003],
    ['max(latency, 0) + mean(latency)', 0.002],
    ['latency == 1ms and latency != 2ms and latency < 2ms', true],
    ["latency == 'deterministic(0.001)' and latency != 'exponential(0.001)'", true],
    ['exponential(latency)', 'exponential(0.001)'],
  ])('takes a constant distribution for its number in %s', (text, expected) => {
    expect(parseExpression(text, ['latency']).evaluate({ latency: 'deterministic(0.001)' })).toBe(expected)
  })

  it('takes a name with dots for one name, whatever its parts are called', () => {
    const parts = { web: 2, 'web.copies': 3, 'web.ms': 5, 'not.and.this': 7, 'cache.starts': 'full' }
    const expression = parseExpression(
      "not web.copies*web.ms >= 15ms + 20 && not.and.this > web and cache.starts == 'full'",
      Object.keys(parts),
    )
    expect(expression.names).toEqual(['web.copies', 'web.ms', 'not.and.this', 'web', 'cache.starts'])
    expect(expression.evaluate(parts)).toBe(true)
  })

  it.each([
    ['web < web.copes', '7: there is no "web.copes". Did you mean "web.copies"?'],
    ['web.copies + copies', '14: there is no "copies". Did you mean "web.copies"?'],
    ['web.copies + wev', '14: there is no "wev". Did you mean "web"?'],
    ['web . copies', '5: "." is not expected here; expected an operator'],
  ])('%j is told the nearest name, and its place', (text, expected) => {
    let told = ''
    try {
      parseExpression(text, ['web', 'web.copies'])
    } catch (error) {
      told = `${(error as ExpressionProblem).offset + 1}: ${(error as Error).message}`
    }
    expect(told.slice(0, expected.length)).toBe(expected)
  })

  it('knows the names it uses', () => {
    expect(parseExpression('load * max(servers, load)', Object.keys(scope)).names).toEqual(['load', 'servers'])
  })

  it.each([
    ['', '1: the expression is empty'],
    ['lod < 1', '1: there is no "lod". Did you mean "load"? Names: load, servers, service, policy, warm, d'],
    ['1 + sqr(4)', '5: there is no function "sqr". Did you mean "sqrt"?'],
    ['load <', '6: the expression ends where a value is expected'],
    ['(load', '5: a closing ) is missing'],
    ['('.repeat(2000), '2000: a closing ) is missing'],
    ['warm ? 1', '8: the expression ends where ":" is expected'],
    ['load < 1)', '9: ")" is not expected here'],
    ['policy + 1', '8: "+" takes numbers, and was given the text "fifo"'],
    ['servers + 1 < policy + 1', '22: "+" takes numbers'],
    ['load && warm', '6: "&&" takes true or false, and was given 0.5'],
    ['policy == 1', '8: "==" compares values of the same type, and was given the text "fifo" and 1'],
    ['5 parsecs', '1: "5 parsecs" has the unknown unit "parsecs"'],
    ['load < 5parsecs', '8: "5parsecs" has the unknown unit "parsecs"'],
    ['1 / 0', '1: "1 / 0" is Infinity, not a finite number'],
    ['sqrt(1, 2)', '1: sqrt() has 2 arguments; expected 1'],
    ['sqrt', '1: "sqrt" is a function; it is called as sqrt(...)'],
    ['mean(policy)', '1: mean() takes a distribution'],
    ['2 ^ 3', '3: "^" is not expected here; write ** for a power, as in x ** 2'],
    ['policy == "fifo', '11: the string that starts here has no closing "'],
    ['load = 1', '6: "=" is not expected here; write =='],
    ['load ≤ 1', '6: "≤" is not expected here; write <='],
    ['0.95 × servers', '6: "×" is not expected here; write *'],
    ['load < 0,9', '9: "," is not expected here; write 0.9'],
    ['2 * -servers ** 2', '5: "-servers **" is ambiguous; write -(servers ** ...) or (-servers) ** ...'],
    ['-max(1, (2)) ** 2', '1: "-max(1, (2)) **" is ambiguous'],
    ['-2ms ** 2', '1: "-2ms **" is ambiguous'],
    ['10% servers', '1: "10% servers" can be a percentage or a modulo operation; write 0.1 * servers or 10 % servers'],
    ['90% - load', '1: "90%" can be a percentage or a modulo operation; write 0.9'],
    ['servers < 6k', '11: "6k" has no unit here; write the number with all its digits'],
    ['10KB + 1', '1: "10KB" can be 10kB (1000) or 10KiB (1024)'],
    ['2 servers', '3: an operator is missing'],
    ['load servers', '6: an operator is missing before "servers"'],
  ])('%j is told what is wrong with it, and where', (text, expected) => {
    expect(complaint(text).slice(0, expected.length)).toBe(expected)
  })

  it.each([
    'process.exit(1)',
    'this',
    'constructor',
    'load.constructor.constructor("return 1")()',
    '__proto__',
    'toString()',
    '[1, 2]',
    'load; servers',
    'null',
  ])('can do nothing but compute: %s', (text) => {
    expect(() => value(text)).toThrow(ExpressionProblem)
  })
})
