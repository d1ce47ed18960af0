import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { withName, withNewPart } from './edit-parts.ts'
import { withLongBoxes, withoutPart, withValueOf } from './edit-text.ts'
import { balancer } from './items.ts'
import { readText } from './read-text.ts'

const text = `title: Shop
system:
  clients: { part: open-clients, calls: app }
  app:
    code: ./app.ts
    run: app
    env: { URL: "http://db.internal" }
    calls: db
    hosts: { db.internal: db }
    respond: { db: { "/*": db.json } }
  db: { part: station }
`
const box = parse(text).system.app
const redirected = (to: string): object => ({
  ...box,
  calls: to,
  hosts: { 'db.internal': to, db: to },
  respond: { [to]: box.respond.db },
})

it('draws a box of code with its calls', () => {
  expect(readText(text).drawn[1]).toEqual({ name: 'app', kind: 'code', copies: 1, calls: ['db'], watches: [] })
})

it('renames a box, and not its file or its export', () => {
  expect(parse(withName(text, 'app', 'shop', [])).system.shop).toEqual(box)
})

it('lets the unchanged code reach a part that is renamed, or one that is put in front of it', () => {
  expect(parse(withName(text, 'db', 'store', [])).system.app).toEqual(redirected('store'))
  const added = withNewPart(text, balancer, { name: 'db', isChosen: true })
  expect(parse(added.text).system.app).toEqual(redirected('loadBalancer'))
})

it('removes the hosts and responses of a part with it', () => {
  expect(parse(withoutPart(text, 'db')).system.app).toEqual({ ...box, calls: undefined, hosts: {}, respond: {} })
})

it('sets an environment variable under env', () => {
  expect(parse(withValueOf(text, 'app', 'env.URL', 'x')).system.app).toEqual({ ...box, env: { URL: 'x' } })
})

it('writes out a box that is only its code, and leaves its code and its calls', () => {
  const short = `${text.replace(/  app:[^]*?\n(?=  db)/, '')}  app: |\n    export default () =>\n      fetch('http://db')\n`
  const { app } = readText(short).content.system!
  expect(app).toEqual({ calls: 'db', code: "export default () =>\n  fetch('http://db')\n" })
  expect(parse(withValueOf(withLongBoxes(short), 'app', 'work', '1ms')).system.app).toEqual({ ...app, work: '1ms' })
  expect(withLongBoxes(text)).toBe(text)
})

it('refuses to rename a part for which a module responds', () => {
  const withModule = text.replace(/respond: .*/, 'respond: ./answers.ts')
  expect(() => withName(withModule, 'db', 'store', [])).toThrow('./answers.ts answers app by the names of parts')
})
