import { describe, expect, it } from 'vitest'
import type { DrawnPart } from '../../../../analysis/record.ts'
import { columnOf, routesDown } from './column.ts'
import { gridOf } from './grid.ts'
import { lengthOf, pointAt, type Rect, type Route } from './paths.ts'
import { routesAcross } from './layout.ts'

/** `a>b,c` calls b and c; `a~b` watches b. */
const partsOf = (text: string): DrawnPart[] =>
  text.split(' ').map((one) => {
    const [name = '', others] = one.split(/[>~]/)
    const [calls, watches] = one.includes('~') ? [[], others!.split(',')] : [others?.split(',') ?? [], []]
    return { name, kind: one.includes('~') ? 'autoscaler' : 'station', copies: 1, calls, watches }
  })

const cellsOf = (text: string, most = 6): string =>
  Array.from(gridOf(partsOf(text), most).cells, ([name, { column, row }]) => `${name}${column}${row}`).join(' ')

describe('the grid of a system', () => {
  it('has a chain in one row, and branches below', () => {
    expect(cellsOf('d c>d b>c,e a>b e')).toBe('a00 b10 c20 d30 e21')
  })

  it('has what watches above what is watched', () => {
    expect(cellsOf('a>b b s~b')).toBe('a01 b11 s10')
  })

  it('wraps a long chain into bands of equal length, with a row for the wire between them', () => {
    expect(cellsOf('a>b b>c c>d d>e e>f f', 4)).toBe('a00 b10 c20 d02 e12 f22')
  })
})

describe.each([
  'a>b b>c,d,e c>f d>f e f',
  'a>b b>c c>b,c,a',
  'a>b b>c c>d d>e,f e>f f g>h h>f',
  'a>b,h b>c c>d d>e e>f f>g g>h,a h s~g t~b,h',
  'a>b,c b c>d d x y>d s~c t~c',
])('the wires of %s', (text) => {
  const parts = partsOf(text)
  const rectAt = (column: number, row: number): Rect => ({
    left: column * 200,
    right: column * 200 + 140,
    top: row * 100,
    bottom: row * 100 + 70,
  })

  function expectSound(routes: readonly Route[], rects: ReadonlyMap<string, Rect>): void {
    const wanted = parts.flatMap(({ name, calls, watches }) => [...calls, ...watches].map((to) => name + to))
    expect(routes.map(({ from, to }) => from + to).toSorted()).toEqual(wanted.toSorted())
    for (const { from, to, points } of routes) {
      const partAt = (along: number, margin: number): string | undefined => {
        const [x, y] = pointAt(points, along)
        const holds = ({ left, right, top, bottom }: Rect): boolean =>
          x > left - margin && x < right + margin && y > top - margin && y < bottom + margin
        return [...rects].find(([, rect]) => holds(rect))?.[0]
      }
      const crossed = Array.from({ length: lengthOf(points) / 5 }, (_, i) => partAt(5 * i, 0) ?? []).flat()
      expect([partAt(0, 1), partAt(Infinity, 1), crossed]).toEqual([from, to, []])
    }
  }

  it('join their parts and cross none, from left to right', () => {
    const grid = gridOf(parts, 4)
    const rects = new Map(Array.from(grid.cells, ([name, { column, row }]) => [name, rectAt(column, row)]))
    const rows = Array.from({ length: grid.rows }, (_, row) => row * 100 + 35)
    expectSound(routesAcross(grid, parts, { parts: rects, rows }), rects)
  })

  it('join their parts and cross none, from top to bottom', () => {
    const column = columnOf(parts)
    const rects = new Map(column.order.map(({ name }, i) => [name, rectAt(0, i)]))
    expectSound(routesDown(column, rects), rects)
  })
})
