import { expect, it, vi } from 'vitest'
import { Pool, type Purpose } from './pool.ts'

/** A pool of one, whose workers answer when they are told to. */
function pool(patience = 0) {
  const started: { name: string; worker: EventTarget & { terminate: () => void } }[] = []
  const make = () => {
    const worker = Object.assign(new EventTarget(), {
      terminate: vi.fn<() => void>(),
      postMessage: ({ name }: { name: string }): void => void started.push({ name, worker }),
    })
    return worker
  }
  const one = new Pool(1, make, patience)
  const ask = (name: string, purpose: string, signal = new AbortController().signal) =>
    one.ask({ name }, purpose as Purpose, () => true, signal)
  const send = (place: number, event: Event) => started[place]!.worker.dispatchEvent(event)
  return { started, ask, send, names: () => started.map(({ name }) => name) }
}

it('gives a free worker to the most urgent run, and lets the picture wait for nothing', async () => {
  const { ask, send, names, started } = pool()
  for (const purpose of ['background', 'sweep', 'estimates', 'picture']) void ask(purpose, purpose)
  expect(names()).toEqual(['background', 'picture'])
  for (const place of [1, 0]) send(place, new MessageEvent('message'))
  await expect.poll(names).toEqual(['background', 'picture', 'estimates'])
  expect(started[2]!.worker).toBe(started[0]!.worker)
})

it('lets a picture take over the first worker, if it has the patience', async () => {
  const { ask, send, names, started } = pool(60_000)
  for (const name of ['curve', 'diagram']) void ask(name, 'picture')
  expect(names()).toEqual(['curve'])
  send(0, new MessageEvent('message'))
  await expect.poll(() => started[1]?.worker).toBe(started[0]!.worker)
  void ask('next', 'picture')
  expect(names()).toHaveLength(3)
})

it('ends the worker of a run that nobody wants, never starts one that waits, and goes on after a failure', async () => {
  const { ask, send, names, started } = pool()
  const stop = new AbortController()
  const gone = [ask('running', 'sweep', stop.signal), ask('waiting', 'sweep', stop.signal)]
  const failing = ask('failing', 'sweep')
  void ask('last', 'sweep')
  stop.abort()
  await Promise.all(gone)
  expect(started[0]!.worker.terminate).toHaveBeenCalledOnce()
  await expect.poll(names).toEqual(['running', 'failing'])
  send(1, Object.assign(new Event('error'), { error: new Error('no memory') }))
  await expect(failing).rejects.toThrow('no memory')
  await expect.poll(names).toEqual(['running', 'failing', 'last'])
})
