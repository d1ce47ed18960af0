import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { sampled } from '../../../../.ci/sample.ts'
import { RandomStream, type Simulation } from '../../../../engine/index.ts'
import { ofSites } from '../../network/faults.ts'
import { networkKeys } from '../../network/keys.ts'
import { getOrInsert } from '../../values/maps.ts'
import { presetsOf } from '../../systems/parts/presets.ts'
import { partKinds } from '../../../parts/index.ts'
import * as policies from '../../policies/index.ts'
import { choiceRuns, hashesOf, mechanismRuns, networkRuns, type StoredRun, storedRuns } from './fingerprints.ts'
import { loaded, wanted } from './loaded.ts'
import { alike, storedCrashes, storedFaults, storedSpeeds } from './stored-settings.ts'

const file = join(import.meta.dirname, 'fingerprints.txt')
const models = [...loaded].map(([name, { model }]) => [name, model] as const)

const nameOf = ({ model, label }: StoredRun) => `${model.name} ${label}`

const made = new Map<string, string>()

function hashes(run: StoredRun): string {
  if (!made.has(nameOf(run))) made.set(nameOf(run), hashesOf(run))
  return made.get(nameOf(run))!
}

/** The runs that are the same as an earlier one, and so guard nothing more. */
const repeats = (runs: StoredRun[]) => runs.filter((run, i) => runs.map(hashes).indexOf(hashes(run)) < i).map(nameOf)

it('every model runs as its stored fingerprints say', async () => {
  const lines = models.flatMap(([name, model]) =>
    storedRuns(model, partKinds).map((run) =>
      `${name.padEnd(36)} ${run.label.padEnd(20)} ${hashes(run)} ${run.presetHash ?? ''}`.trimEnd(),
    ),
  )
  const stored = readFileSync(file, 'utf8').trimEnd().split(/\r?\n/)
  const untested = wanted === undefined ? [] : stored.filter((line) => !line.startsWith(`${wanted} `))
  await expect(`${[...lines, ...untested].sort().join('\n')}\n`).toMatchFileSnapshot(
    file,
    'if a model, preset, policy or level is new, or results are meant to change: npm run fingerprints',
  )
}, 300_000)

it('each preset, policy, level and set of faults changes its stored run', () => {
  const found = models.flatMap(([, model]) =>
    [...choiceRuns(model, partKinds), networkRuns(model, partKinds)].flatMap(repeats),
  )
  const known = Object.keys(alike).filter((run) => loaded.has(run.split(' ')[0]!))
  expect(
    found.sort(),
    'In stored-settings.ts, add a setting under which it matters to forChoices or onNetwork, or the reason to alike',
  ).toEqual(known.sort())
})

it('every model that takes a network has stored runs on one, and every kind of fault is among them', () => {
  const lacking = models.filter(
    ([, model]) => model.network !== undefined && networkRuns(model, partKinds).length === 0,
  )
  expect(lacking.map(([name]) => name)).toEqual([])
  expect(Object.keys({ ...storedFaults(1), ...storedCrashes(1, 'nodes'), ...storedSpeeds(1, 'nodes') })).toEqual(
    Object.keys(ofSites.fields),
  )
})

const levels = wanted === undefined ? networkKeys.level.choices.filter((level) => level !== 'auto') : []

it.each(levels)('the level %s of the network has a stored run', (level) => {
  expect(
    models.flatMap(([, model]) => networkRuns(model, partKinds)).map(({ label }) => label.split('/')[0]),
  ).toContain(level)
})

if (wanted === undefined)
  it('every decision and every preset of a part has a stored run', () => {
    const groups = models.flatMap(([, model]) => choiceRuns(model, partKinds))
    const keyOf = ([run]: StoredRun[]) => run!.label.split('=')[0]!
    const decided = groups.map((runs) => runs[0]!.model.parameters[keyOf(runs)]!.decision)
    const decisions = Object.values(policies).filter((exported) => 'builtIn' in exported)
    expect(decisions.length).toBeGreaterThanOrEqual(8)
    expect(decisions.filter((decision) => !decided.includes(decision as never))).toEqual([])

    const preset = groups.filter((runs) => keyOf(runs).endsWith('.like')).map(([run]) => run!.model.name)
    const kinds = [...partKinds].filter(([, { parameters }]) => Object.keys(presetsOf(parameters)).length > 0)
    expect(kinds.filter(([kind]) => !preset.includes(`parts/${kind}`)).map(([kind]) => kind)).toEqual([])
  })

/**
 * Makes a run, and notes the streams that it creates and draws from.
 * @param renamed one that is exchanged for another
 */
function watched(run: StoredRun, renamed?: string) {
  const streams = new Map<string, RandomStream>()
  let sim!: Simulation
  const begins = (begun: Simulation) => {
    sim = begun
    const original = sim.stream.bind(sim)
    sim.stream = (name) => getOrInsert(streams, name, () => original(name === renamed ? 'renamed' : name))
  }
  const result = hashesOf(run, { begins })
  const created = [...streams.keys()]
  const drawn = created.filter(
    (name) => streams.get(name)!.uniform01() !== new RandomStream(sim.seed, name).uniform01(),
  )
  return { run, result, events: sim.executed, created, drawn }
}

/** The random streams that some runs create, and that can be exchanged for another without changing any of them. */
function idleStreams(runs: StoredRun[], chosen = (streams: string[]) => streams): string[] {
  const usual = runs.map((run) => watched(run)).sort((a, b) => a.events - b.events)
  const streams = chosen([...new Set(usual.flatMap(({ created }) => created))])
  expect(streams.length).toBeGreaterThan(0)
  // One changed run is enough. Short ones that draw from the stream find it soonest.
  const isIdle = (stream: string): boolean =>
    usual
      .filter(({ drawn }) => drawn.includes(stream))
      .every(({ run, result }) => watched(run, stream).result === result)
  return streams.filter(isIdle)
}

const withMechanisms = models.filter(([, model]) => mechanismRuns(model).length > 0)

describe.runIf(withMechanisms.length > 0)('every random stream', { tags: 'long' }, () => {
  it.each(withMechanisms)('of %s affects a stored run', (_, model) => {
    expect(idleStreams(mechanismRuns(model)), 'Add a setting that uses the stream to stored-settings.ts').toEqual([])
  })

  it.each(levels)('of the network affects a stored run at the level %s', (level) => {
    const runs = models
      .flatMap(([, model]) => networkRuns(model, partKinds))
      .filter(({ label }) => label.startsWith(level))
    // Under churn, each of hundreds of hosts has a stream.
    const ofNetwork = (streams: string[]) =>
      sampled(
        streams.filter((stream) => stream.startsWith('network.')),
        0.15,
      )
    expect(idleStreams(runs, ofNetwork), 'Add a setting that uses the stream to stored-settings.ts').toEqual([])
  })
})
