import { expect, it } from 'vitest'
import { examined, executorOf } from '../limit/in-node.ts'
import { findEnough, tryFaults } from '../../../capacity/diagnose/trials.ts'
import { enoughRedrawings } from '../limit/shortfall.ts'
import { withChanges } from '../setting/setting.ts'
import { faultsIn, withFault } from './edit-faults.ts'
import { press } from './edit-parts.ts'
import { beginning, usualItems } from './items.ts'
import { newFault, offered } from './new-fault.ts'
import { readText } from './read-text.ts'
import { redrawingsOf } from './redrawings.ts'

/** The drawing after some clicks on the buttons of parts and faults. */
function drawn(clicks: readonly string[]) {
  const click = (text: string, button: string): string => {
    const item = usualItems.find(({ label }) => label === button)
    if (item !== undefined) return press(text, item).text
    return withFault(text, newFault(readText(text), button as keyof typeof offered, { warmUp: 10, horizon: 120 })!)
  }
  return clicks.reduce(click, beginning.replace('replications: 5', 'replications: 3'))
}

it.each(['Servers crash', 'Servers Database Cache Retry crash'])('the drawing of %s survives', async (clicks) => {
  expect((await examined(readText(drawn(clicks.split(' '))).content)).diagnosis.missed).toEqual([])
})

it('ten random drawings that miss their objective get a true cause, and a remedy that works', async () => {
  // The generator of Park and Miller.
  let state = 64
  const pick = <T>(all: readonly T[]): T => all[(state = (state * 48_271) % 2_147_483_647) % all.length]!
  const some = (all: string[], counts: number[]): string[] => Array.from({ length: pick(counts) }, () => pick(all))
  const parts = usualItems.map(({ label }) => label)
  for (let count = 0; count < 10;) {
    const clicks = [...some(parts, [2, 3, 4, 5, 6]), ...some(Object.keys(offered), [1, 2])]
    const text = drawn(clicks)
    const { content } = readText(text)
    const first = await examined(content)
    if (first.diagnosis.missed.length === 0) continue
    count++
    const options = { executor: executorOf(first.study.model) }
    const shortfall = await tryFaults(first, options)
    const reason = [shortfall.diagnosis.headline, ...shortfall.diagnosis.sentences].join(' ')
    const about = `${clicks.join(', ')}: ${reason}`
    // The cause is true if the drawing holds without the faults that it names, and misses with each of them alone.
    const missesWith = async (faults: typeof named) => (await examined({ ...content, faults })).diagnosis.missed.length
    const all = faultsIn(content)
    const named = all.filter(({ at }) => reason.includes(`from ${parseInt(String(at))}\u00A0s`))
    expect.soft(await missesWith(all.filter((one) => !named.includes(one))), about).toBe(0)
    for (const fault of all.length > 1 ? named : []) expect.soft(await missesWith([fault]), about).toBeGreaterThan(0)
    const redrawn = enoughRedrawings(redrawingsOf(text), shortfall, ({ model }) => ({ executor: executorOf(model) }))
    const remedy = (await redrawn.next()).value ?? (await findEnough(shortfall, options).next()).value
    expect.soft(remedy, about).toBeDefined()
    const mended = await examined(remedy.content ?? withChanges(content, { [remedy.parameter]: remedy.value }))
    expect.soft(mended.diagnosis.missed.length, `${about} ${remedy.words}`).toBe(0)
  }
}, 300_000)
