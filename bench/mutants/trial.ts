import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { buildRoot } from '../../models/catalogue/package-root.ts'
import { type ChangedFile, moduleOf } from './changed-model.ts'
import type { Glimpse } from './claim-looks.ts'

/** Who noticed a change first. `time`: something took far longer than it does unchanged, or all memory. */
export type Noticed = 'test' | 'claim' | 'time' | 'nobody'

/** What a model does unchanged. Costs are in ms of CPU time. */
export interface Unchanged {
  readonly load: number
  /** Of the model itself, and those of its theory. */
  readonly tests: readonly (readonly number[])[]
  /** The first run of each claim: what it costs, and what its start comes to. */
  readonly claims: readonly (Glimpse & { readonly cost: number })[]
}

/** The text of a module as `moduleOf` makes it; without `unchanged` it is that of the model as it is. */
export interface Question {
  readonly text: string
  readonly unchanged?: Unchanged
  /** ms of CPU time that each thing may take beyond what is expected of it. */
  readonly leeway?: number
}

/** One of the three. */
export type Answer = { readonly unchanged?: Unchanged; readonly problem?: string; readonly noticed?: Noticed }

/** One process in which the engine stays loaded while models come and go. It ends with what is endless or takes all memory. */
export interface Trial {
  /** Has the tests of the model, and then its claims, look at a changed file. */
  try(changed: ChangedFile): Promise<Noticed>
  end(): void
}

/**
 * @param options.leeway ms of CPU time beyond ten times what something takes unchanged, after which it counts as endless
 * @throws when a test of the model fails as it is
 */
export async function trialOf(model: string, { leeway = 2000 } = {}): Promise<Trial> {
  let child: ChildProcess | undefined
  const end = (): void => {
    child?.kill()
    child = undefined
  }
  const first = await ask((child = hire()), { text: await moduleOf(model) })
  if (first?.unchanged === undefined) {
    end()
    throw new Error(`${model} fails as it is: ${first?.problem ?? 'it does not end'}`)
  }
  const { unchanged } = first
  async function tryChange(changed: ChangedFile): Promise<Noticed> {
    const text = await moduleOf(model, changed)
    const answer = await ask((child ??= hire()), { text, unchanged, leeway })
    if (answer?.noticed === undefined) end()
    return answer?.noticed ?? 'time'
  }
  return { try: tryChange, end }
}

function hire(): ChildProcess {
  return fork(join(buildRoot, 'bench', 'mutants', 'trial-process.js'), {
    execArgv: ['--max-old-space-size=2048'],
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  })
}

/** @returns undefined when the process has ended over it */
async function ask(child: ChildProcess, question: Question): Promise<Answer | undefined> {
  const over = new AbortController()
  try {
    const answered = once(child, 'message', over).then(([answer]) => answer as Answer)
    const ended = once(child, 'exit', over).then(() => undefined)
    child.send(question)
    return await Promise.race([answered, ended])
  } finally {
    over.abort()
  }
}
