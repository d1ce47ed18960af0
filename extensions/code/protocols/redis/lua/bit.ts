// @source https://bitop.luajit.org/api.html
import { type HostFunction, raise, type Value } from './engine.ts'

/** Adding this and taking it away again rounds a double to the nearest integer, with ties to even. */
const rounder = 2 ** 52 + 2 ** 51

function bitsOf(value: Value): number {
  const number = typeof value === 'number' || typeof value === 'string' ? Number(value) : NaN
  return Number.isNaN(number) ? raise('number expected') : (number + rounder - rounder) | 0
}

const on =
  (operate: (...bits: [number, number]) => number | string): HostFunction =>
  (first = null, ...rest) => [operate(...([first, ...rest].map(bitsOf) as [number, number]))]

export const bit = {
  tobit: on((x) => x),
  bnot: on((x) => ~x),
  band: on((...all) => all.reduce((x, y) => x & y)),
  bor: on((...all) => all.reduce((x, y) => x | y)),
  bxor: on((...all) => all.reduce((x, y) => x ^ y)),
  lshift: on((x, n) => x << n),
  rshift: on((x, n) => (x >>> n) | 0),
  arshift: on((x, n) => x >> n),
  rol: on((x, n) => (x << n) | (x >>> -n)),
  ror: on((x, n) => (x >>> n) | (x << -n)),
  bswap: on((x) => (x << 24) | ((x & 0xff00) << 8) | ((x >>> 8) & 0xff00) | (x >>> 24)),
  tohex: on((x, digits = 8) => {
    const text = (x >>> 0)
      .toString(16)
      .padStart(8, '0')
      .slice(Math.max(0, 8 - Math.abs(digits)))
    return digits < 0 ? text.toUpperCase() : text
  }),
}
