import { expect, it } from 'vitest'
import { RandomStream, Simulation } from '../../../engine/index.ts'
import { nodesIn, watchNodes } from '../../parts/testing/shown.ts'
import { gridGraph } from './graph.ts'
import { Placement, popularity } from './replication.ts'
import { Searches } from './searches.ts'
import { showSearches } from './model.ts'

it('A flood is shown by who has the object, who was asked for it by the latest query, and who was not', () => {
  const sim = new Simulation({ seed: '1' })
  const shown = watchNodes(sim)
  const objects = new Placement(popularity(1, 0), Int32Array.of(1), 25, new RandomStream('1', 'copies'))
  const searches = new Searches(gridGraph(25, true), objects)
  showSearches(sim, 25, objects, searches.load)
  const nodes = [...shown().present()]
  expect(nodes).toHaveLength(25)
  for (const origin of nodes) {
    objects.ask(new RandomStream('1', 'queries'))
    searches.flood(origin, 1)
    const count = (state: string) => nodesIn(state, shown()).length
    // Four neighbours, one of which may be the node that has it.
    const asked = searches.hops === 1 ? 3 : 4
    expect([count('with a copy'), count('reached'), count('not reached')]).toEqual([1, asked, 24 - asked])
  }
})
