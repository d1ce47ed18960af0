import { useEffect, useState } from 'preact/hooks'
import type { Report } from '../../workers/run-task.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Content } from '../catalogue.ts'
import { debounceMs } from './pool.ts'
import type { Progress } from './explore.ts'
import { firstPicture } from './first-picture.ts'
import { studyOf } from './library.ts'
import { NeedsNode } from './node-worker.ts'

/** A study on a page, as far as it has come. */
export interface Explored {
  readonly study?: Study
  readonly progress?: Progress
  /** The progress is that of an earlier content: nothing is known yet of the present one. */
  readonly isOld?: boolean
  /** The progress of long runs, and any overload warning; absent once all are done. */
  readonly report?: Report
  /** Why it cannot be run, or has failed. */
  readonly problem?: string
  /** The study is sound, but its code cannot be run from this page. */
  readonly needsNode?: boolean
}

/** The latest studies that were run to their end, by their text: to go back to one takes no runs. */
const finished = new Map<string, Explored>()
const mostKept = 12

/** The results of all runs of the present content, once they are there. */
export const resultsOf = ({ progress, isOld }: Explored): Progress['results'] | undefined =>
  isOld !== true && progress?.done === progress?.total ? progress?.results : undefined

/** Runs a study whenever its content changes, and gives what was known, marked as old, until there is something new. */
export function useExplored(content: Content | undefined): Explored {
  const [known, setKnown] = useState<{ readonly of?: string; readonly explored: Explored }>({ explored: {} })
  const text = content && JSON.stringify(content)
  useEffect(() => {
    if (text === undefined) return
    if (finished.has(text)) return setKnown({ of: text, explored: finished.get(text)! })
    const stop = new AbortController()
    const update = (change: (before: Explored) => Explored): void => {
      if (!stop.signal.aborted) setKnown(({ explored }) => ({ of: text, explored: change(explored) }))
    }
    const run = async (): Promise<void> => {
      try {
        const study = await studyOf(JSON.parse(text) as Content)
        update(({ progress }) => ({ study, ...(progress && { progress, isOld: true }) }))
        const { explore } = await firstPicture.then(() => import('./explore.ts'))
        const show = (progress: Progress): void => {
          const isDone = progress.done === progress.total
          if (isDone) keep(text, { study, progress })
          update(({ report }) => ({ study, progress, ...(report && !isDone && { report }) }))
        }
        if (!stop.signal.aborted)
          await explore(study, stop.signal, show, (report) => update((now) => ({ ...now, report })))
      } catch (error) {
        const problem = error instanceof Error ? error.message : String(error)
        update(({ study }) => ({ ...(study && { study }), problem, needsNode: error instanceof NeedsNode }))
      }
    }
    const timer = setTimeout(() => void run(), debounceMs)
    return () => {
      clearTimeout(timer)
      stop.abort()
    }
  }, [text])
  if (text === undefined || known.of === text) return known.explored
  const { study, progress } = known.explored
  return finished.get(text) ?? { ...(study && { study }), ...(progress && { progress, isOld: true }) }
}

function keep(text: string, explored: Explored): void {
  finished.set(text, explored)
  if (finished.size > mostKept) finished.delete(finished.keys().next().value!)
}
