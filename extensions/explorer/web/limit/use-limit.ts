import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Probe } from '../../../capacity/search/boundary.ts'
import { webWorkers } from '../runs/pool.ts'
import type { Setting } from '../setting/setting.ts'
import { type LimitAnswer, findBreakingPoint, keyOf, type LimitQuestion, usualQuestion } from './breaking-point.ts'
import { loadsOf } from './load.ts'
import { type Objective, objectiveOf, withBoundsOf } from './objective.ts'
import type { LimitText } from './limit-in-words.ts'

/** What the reader has chosen instead of the usual: a parameter, and the text of an objective. */
export interface Choice {
  readonly load?: string | undefined
  readonly objective?: string | undefined
  /** The objective of the last search. Its bounds stay while the system is edited, so that limits can be compared. */
  readonly used?: Objective | undefined
}

/** How far a search has come. */
export type SearchState =
  | { readonly is: 'searching'; readonly asked: LimitQuestion; readonly probes: readonly Probe[] }
  | { readonly is: 'done'; readonly answer: LimitAnswer; readonly text: LimitText; readonly effort: number }
  | { readonly is: 'stopped' }
  | { readonly is: 'failed'; readonly problem: string }

/** The search for the load at which a setting breaks. */
export interface LimitSearch {
  /** Where the objective stops holding, if that is known of this setting. */
  readonly found?: { readonly parameter: string; readonly value: number; readonly holds: 'below' | 'above' }
  /** Undefined where no load or no objective is evident. */
  readonly question: LimitQuestion | undefined
  /** Undefined until this question is asked. */
  readonly state: SearchState | undefined
  readonly choose: (choice: Choice) => void
  /** @param effort see `SearchOptions` */
  readonly start: (effort?: number) => void
  readonly stop: () => void
}

function questionOf(setting: Setting, choice: Choice): LimitQuestion | undefined {
  const usual = usualQuestion(setting)
  if (usual === undefined) return undefined
  const load = loadsOf(setting).find(({ parameter }) => parameter === choice.load) ?? usual.load
  const chosen = choice.objective === undefined ? undefined : objectiveOf(setting.study.model, choice.objective)
  return { setting, load, objective: chosen ?? withBoundsOf(setting.study.model, usual.objective, choice.used) }
}

/** Searches when it is asked to, and forgets the search when anything but the load changes. */
export function useLimit(setting: Setting | undefined): LimitSearch {
  const [choice, setChoice] = useState<Choice>({})
  const [latest, setLatest] = useState<{ readonly key: string; readonly state: SearchState }>()
  const running = useRef<AbortController | undefined>(undefined)
  const question = useMemo(() => setting && questionOf(setting, choice), [setting, choice])
  const key = useMemo(() => (question ? keyOf(question) : ''), [question])
  useEffect(
    () => () => {
      running.current?.abort()
      setLatest(undefined)
    },
    [key],
  )
  const start = (effort = 1): void => {
    if (question === undefined) return
    setChoice({ ...choice, used: question.objective })
    running.current?.abort()
    const { signal } = (running.current = new AbortController())
    const show = (state: SearchState): void => void (signal.aborted || setLatest({ key, state }))
    const onProbes = (probes: readonly Probe[]): void => show({ is: 'searching', asked: question, probes })
    onProbes([])
    const workers = webWorkers(JSON.stringify(question.setting.study.content), 'limit')
    Promise.all([findBreakingPoint(question, workers, { signal, onProbes, effort }), import('./limit-in-words.ts')])
      .then(([answer, { limitInWords }]) => show({ is: 'done', answer, text: limitInWords(answer), effort }))
      .catch((error: Error) => show({ is: 'failed', problem: error.message }))
  }
  const stop = (): void => {
    running.current?.abort()
    setLatest({ key, state: { is: 'stopped' } })
  }
  const state = latest?.key === key ? latest.state : undefined
  const value = state?.is === 'done' && question?.load.kind !== 'pattern' ? state.text.value : undefined
  return {
    ...(value !== undefined && { found: { parameter: question!.load.parameter, value, holds: 'below' } }),
    question,
    state,
    choose: (next) => setChoice({ ...choice, ...next }),
    start,
    stop,
  }
}
