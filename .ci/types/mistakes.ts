// The mistakes in names and values that the compiler finds.
import { replicate, simulate, sweep } from 'meanwhile/experiments'
import { choice, type Model } from 'meanwhile/models'
import chord from 'meanwhile/models/p2p/chord'
import type { System } from 'meanwhile/parts'
import { defineStudy } from 'meanwhile/studies'

// @ts-expect-error
await sweep({ model: chord, vary: { node: [8] } })
// @ts-expect-error
defineStudy({ model: chord, title: 'Nodes', vary: { node: [8] } })
// @ts-expect-error
simulate(chord, { parameters: { 'network.los': 0 } })

// @ts-expect-error
simulate(chord, { parameters: { style: 'recursiv' } })
// @ts-expect-error
await replicate(chord, { parameters: { nodes: true } })
// @ts-expect-error
await sweep({ model: chord, fix: { fingerChoice: true } })
// @ts-expect-error
await sweep({ model: chord, vary: { style: ['iterative', 'recursiv'] } })
// @ts-expect-error
await sweep({ model: chord, vary: { style: ['recursiv'], size: [1] }, where: 'size > 0' })

const parameters = { lanes: choice(['1', '2'], 'Lanes.') }
declare const road: Model<typeof parameters>
// @ts-expect-error
await sweep({ model: road, vary: { lanes: [3] } })
await sweep({ model: road, vary: { lanes: [1, '2'] } })

// @ts-expect-error
await replicate('p2p/chord', { parameters: { node: 8 } })
// @ts-expect-error
await sweep({ model: 'p2p/chord', fix: { node: 8 } })

const results = await sweep({ model: 'p2p/chord', vary: { nodes: [8] } })
// @ts-expect-error
results.estimate('meanHop')
// @ts-expect-error
results.estimate('network.drop')
// @ts-expect-error
results.estimate('meanHops', { node: 8 })
// @ts-expect-error
await results.chart({ kind: 'line', x: 'nodes', y: ['meanHops', 'meanHop'] })

// @ts-expect-error
export const misspelt: System['parts'] = { retry: { part: 'retry', copies: 'per-client' } }
