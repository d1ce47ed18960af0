import { describe, expect, it } from 'vitest'
import { recordOf } from '../../../../experiments/run/executor/execute-run.ts'
import { findLimit } from '../../../capacity/limit/find-limit.ts'
import { experiment, inThisThread } from '../../../../experiments/api/experiment.ts'
import { studyOfRun } from '../../../../experiments/study/run-settings/single-run.ts'
import { textInLink } from '../../../../experiments/study/study-link.ts'
import { listedStudies } from '../build/catalogue-module.ts'
import { studyOf } from '../runs/library.ts'
import { addressOfFile } from '../shell/address-of-file.ts'
import { breaking, example } from './example.ts'
import { asResolved } from '../../../../experiments/study/resolved.ts'

describe('the example of the home page', async () => {
  const study = await studyOf(example)
  const { model } = study
  const executor = inThisThread((spec) => recordOf(async () => model, spec))

  it('is drawn just below the load at which it breaks, which its caption gives', { tags: 'long' }, async () => {
    const until = `clients.p99Latency <= ${breaking.latency}`
    const question = { vary: 'clients.rate', until, smallest: false, precision: 0.005, atMost: 20 }
    const { mean, halfWidth } = await findLimit(studyOfRun({ model }, { parameters: {}, ...example.run }), question, {
      executor,
    })
    expect([mean, halfWidth].map(Math.round)).toEqual([breaking.mean, breaking.halfWidth])
    expect(example.system.clients.rate).toBe(`${Math.floor(mean)}/s`)
  })

  it('has its longest wait at the web servers', async () => {
    const results = await experiment(asResolved(study), () => executor, {})
    expect(results.estimate('webServers.meanWait').estimate).toBeGreaterThan(
      2 * results.estimate('database.meanWait').estimate,
    )
  })
})

it('is true that each incident names its source', () => {
  const incidents = listedStudies().filter(({ topic }) => topic === 'Incidents')
  expect(incidents.length).toBeGreaterThan(12)
  expect(incidents.filter(({ content }) => content.lesson?.source === undefined).map(({ name }) => name)).toEqual([])
})

describe('a file that is opened', () => {
  const open = (text: string): Promise<string> => addressOfFile(new File([text], 'mine.yaml'))

  it.for([
    ['a system as a drawing', '# Ours\nsystem:\n  web: { part: station }\n', 'drawing'],
    ['a system with a slip as a drawing, which shows where it is', 'system:\n  web: { part: statoin }\n', 'drawing'],
    ['a system that is no YAML in the editor, which shows the error', 'system:\n  web: { part: station\n', 'drawing'],
    ['a model that is no YAML in the editor', 'model: [\n', 'drawing'],
    ['services on their page', 'system:\n  a: { part: open-clients, calls: b }\n  b: { part: service }', 'study'],
    ['a model on its page', 'title: Ours\nmodel: queueing/mmc\n', 'study'],
  ] as const)('opens %s', async ([, text, opens]) => {
    expect(textInLink(await open(text), opens)).toBe(text)
  })

  it.for(['', 'hello', 'a,b\n1,2\n', 'services: {}\n', 'hello: [\n'])('is refused if it holds %j', async (text) => {
    await expect(open(text)).rejects.toThrow('mine.yaml is not a study file')
  })

  it('is refused if no address could hold it', async () => {
    await expect(open('#'.repeat(1_000_001))).rejects.toThrow('too large')
  })
})
