import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { simulate } from '../../../../models/framework/model/simulate.ts'
import { settingOf } from '../setting/use-setting.ts'
import { press, type Selection, withNewPart, withoutPartAndUses } from './edit-parts.ts'
import { withCall, withoutPart, withValueOf } from './edit-text.ts'
import { beginning, type Item, moreItems, usualItems } from './items.ts'
import { readText } from './read-text.ts'
import { settingWarnings, type Warning, wiringWarnings } from './warnings.ts'
import { inOrder } from './wiring.ts'

const items = [...usualItems, ...Object.values(moreItems).flat()]
const itemOf = (label: string): Item => items.find((item) => item.label === label)!

/** The text after some buttons are pressed; a word in lower case chooses that part. */
function drawn(...steps: readonly string[]): string {
  let text = beginning
  let selection = undefined as Selection | undefined
  for (const step of steps) {
    const pressed = itemOf(step) && press(text, itemOf(step), selection)
    text = pressed?.text ?? text
    selection = { name: pressed?.name ?? step, isChosen: pressed === undefined }
  }
  return text
}

/** Each part with its copies and what it calls, from left to right. */
function shape(text: string): string {
  const read = readText(text)
  const parts = inOrder(read).map((name) => read.drawn.find((part) => part.name === name)!)
  return parts.map(({ name, copies, calls }) => `${copies > 1 ? copies : ''}${name}(${calls.join()})`).join(' ')
}

async function warningsOf(text: string): Promise<Warning[]> {
  const wiring = wiringWarnings(readText(text))
  return wiring.length > 0 ? wiring : settingWarnings(await settingOf(parse(text)))
}

describe('the palette', () => {
  const shop = 'clients(loadBalancer) loadBalancer(webServers) 3webServers(database) database()'

  it.each([
    ['Servers', 'Servers', 'Database'],
    ['Clients', 'Load balancer', 'Servers', 'Servers', 'Database'],
    ['Database', 'Servers', 'Load balancer', 'Servers'],
  ])('draws three copies behind one balancer, in any order: %s, %s, %s', (...steps) => {
    expect(shape(drawn(...steps))).toBe(shop)
  })

  it('puts parts where they usually stand, and next to a part that was chosen', () => {
    expect(shape(drawn('Servers', 'Database', 'Cache', 'Retry'))).toBe(
      'clients(retry) retry(loadBalancer) loadBalancer(webServers) 2webServers(cache) cache(database) database()',
    )
    expect(shape(drawn('Retry', 'Database', 'database', 'Retry'))).toBe(
      'clients(retry) retry(webServers) webServers(retry2) retry2(database) database()',
    )
    expect(shape(drawn('Servers', 'webServers', 'Cache'))).toBe(
      'clients(cache) cache(loadBalancer) loadBalancer(webServers) 2webServers()',
    )
    expect(shape(withNewPart(drawn(), itemOf('Servers')).text)).toBe(
      'clients(webServers) webServers(service) service()',
    )
  })

  it('chains agents, SDK, limits and LLM in any order, in place of the first drawing or beside another', () => {
    for (const steps of [
      ['Agents', 'OpenAI SDK', 'OpenAI limits'],
      ['OpenAI limits', 'Agents', 'OpenAI SDK', 'Hosted LLM'],
    ])
      expect(shape(drawn(...steps))).toBe('agents(sdk) sdk(quota) quota(llm) llm()')
    expect(shape(drawn('Agents', 'vLLM server', 'vLLM server'))).toBe('agents(llmBalancer) llmBalancer(llm) 2llm()')
    expect(shape(drawn('Retry', 'Agents'))).toBe('clients(retry) agents(llm) retry(webServers) llm() webServers()')
  })

  it('sends each key to one copy of a cache', () => {
    expect(parse(drawn('Database', 'Cache', 'Cache')).system.cacheBalancer).toMatchObject({ policy: 'hash' })
  })

  it('makes a part that is there the product, with the defaults of the product', () => {
    const { loadBalancer } = parse(drawn('Servers', 'nginx')).system
    expect(loadBalancer).toEqual({ part: 'balancer', calls: 'webServers', like: 'nginx' })
  })

  it.each(items.map(({ label }) => label))(
    '%s gives a system that serves its clients, without warnings',
    { tags: 'long' },
    async (label) => {
      for (const text of [drawn(label), drawn('Servers', 'Database', label, label)]) {
        expect(await warningsOf(text)).toEqual([])
        const { model } = (await settingOf(parse(text))).study
        const [clients] = inOrder(readText(text))
        // An answer of an LLM takes seconds.
        const horizon = clients === 'clients' ? 5 : 10
        const { responses } = simulate(model, { parameters: {}, seed: '1', replication: 0, warmUp: 1, horizon })
        expect(responses[`${clients}.success`]).toBeGreaterThan(0.9)
      }
    },
  )

  it('keeps the system sound whichever part is chosen, and whichever is removed', { tags: 'long' }, async () => {
    const text = drawn('Servers', 'Database', 'Cache', 'Queue', 'Health check')
    for (const name of Object.keys(parse(text).system))
      for (const item of items.filter(({ like }) => like === undefined)) {
        const pressed = press(text, item, { name, isChosen: true })
        await expect(settingOf(parse(pressed.text)), `${item.label} at ${name}`).resolves.toBeDefined()
      }
    for (const name of ['database', 'cache', 'queue', 'workers', 'healthCheck'])
      await expect(settingOf(parse(withoutPartAndUses(text, name)))).resolves.toBeDefined()
  })

  it('builds a system again from nothing but clients', () => {
    const alone = withoutPartAndUses(drawn('Servers', 'Autoscaler'), 'webServers')
    expect(shape(alone)).toBe('clients()')
    expect(shape(press(alone, itemOf('Servers')).text)).toBe('clients(webServers) webServers()')
  })
})

describe('warnings', () => {
  it.each([
    ['database: Nobody calls it', withCall(drawn('Database'), 'webServers', 'database')],
    ['webServers: Needs a load balancer', withoutPart(drawn('Servers'), 'loadBalancer')],
    ['webServers: Overloaded', withValueOf(drawn(), 'clients', 'rate', '150/s')],
    ['llm: Overloaded', withValueOf(drawn('vLLM server'), 'users', 'rate', '30/s')],
    ['cache: Sees only one key', withValueOf(drawn('Cache'), 'clients', 'keys', undefined)],
  ])('say "%s", and their remedy ends them', async (said, text) => {
    const warnings = await warningsOf(text)
    expect(warnings.map(({ part, brief }) => `${part}: ${brief}`)).toEqual([said])
    for (const { apply } of warnings[0]!.remedies) expect(await warningsOf(apply(text))).toEqual([])
    expect(warnings[0]!.remedies).not.toEqual([])
  })
})
