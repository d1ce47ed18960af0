import { describe, expect, it } from 'vitest'
import { readCodeBox } from './code-box.ts'
import { Place } from '../text/place.ts'
import { StudyText } from '../text/text.ts'

/** A study whose box has these lines, from line 5 on. */
const studyWith = (...lines: string[]): string =>
  `title: Shop\nsystem:\n  clients: { part: open-clients, calls: app }\n  app:\n${lines.map((line) => `    ${line}\n`).join('')}`

const read = (...lines: string[]): ReturnType<typeof readCodeBox> =>
  readCodeBox(new Place(new StudyText('shop.yaml', studyWith(...lines)), ['system', 'app']))

describe('a box of code in a study', () => {
  it('is read with its sources, environment, hosts and responses', () => {
    const rest = ['env: { N: 3, ON: true }', 'hosts: { "db:5432": db }', 'respond: { db: { "/*": 1 } }']
    expect(read('code: ./app.ts', 'run: serve', 'calls: [db]', 'files: data', ...rest)).toEqual({
      name: 'app',
      sources: { code: './app.ts', files: ['data'] },
      run: 'serve',
      place: expect.objectContaining({ path: ['system', 'app'] }),
      env: { N: 3, ON: true },
      hosts: { 'db:5432': 'db' },
      respond: { db: { '/*': 1 } },
    })
  })

  it('has a module of responses among its sources', () => {
    const { sources, respond } = read('code: app.mjs', 'respond: ./answers.ts')
    expect([sources.respond, respond]).toEqual(['./answers.ts', {}])
  })

  it.each([
    ['part: station', '7:5: a box has either "code" or "part"'],
    ['together: true', '7:5: the code decides which calls are parallel'],
    ['run: 3', '7:10: run is 3; expected the name of an export'],
    ['env: [A]', '7:10: env is'],
    ['env: { A-B: 1 }', '7:12: "A-B" cannot be the name of an environment variable'],
    ['env: { A: [1] }', '7:15: A is'],
    ['hosts: { pg: bd }', '7:18: app does not call "bd".'],
    ['respond: { cache: {} }', '7:16: app does not call "cache".'],
    ['respond: { db: 3 }', '7:20: db is 3; expected a map from requests to bodies'],
    ['respond: answers.json', '7:14: respond is'],
    ['files: [1]', '7:12: files is'],
  ])('has the mistake in %s at its place', (line, message) => {
    expect(() => read('code: ./app.ts', 'calls: db', line)).toThrow(`shop.yaml:${message}`)
  })

  it('needs a file of TypeScript or JavaScript', () => {
    expect(() => read('code: app.py')).toThrow(/^shop.yaml:5:11: .* expected the path of a TypeScript or JavaScript/)
  })

  it('leaves to the code how often a part is called', () => {
    const calls = 'calls: [db, { to: cache, times: 2 }]'
    expect(() => read('code: ./app.ts', calls)).toThrow('shop.yaml:6:17: the code decides how often')
  })
})
