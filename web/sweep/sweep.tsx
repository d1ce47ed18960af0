import './sweep.css'
import { useEffect, useState } from 'preact/hooks'
import { inWords } from '../../analysis/chart/text.ts'
import type { PlainValue } from '../../models/contract/parameter.ts'
import type { Content } from '../catalogue.ts'
import type { Progress } from '../runs/explore.ts'
import { useExplored } from '../runs/use-explored.ts'
import { Select } from '../select.tsx'
import { asWritten, sweepOf, timeOf } from '../settings.ts'
import type { Setting } from '../subject/setting.ts'
import { UnderWay } from '../runs/under-way.tsx'
import { usualLevels } from './usual-levels.ts'

/** Stands for simulated time where a factor could be chosen. */
const time = '(time)'

interface SweepProps {
  readonly setting: Setting
  /** The study as it was opened. */
  readonly given: Content
  /** `area/name` of a bundled study, whose published charts are shown. */
  readonly name?: string | undefined
  /** Which chart is shown: what `onAsk` was told, or anything that an address holds. */
  readonly asked?: unknown
  /** Is told a JSON value for the link, or undefined for the first chart. Without it the choice is kept here. */
  readonly onAsk?: ((asked: unknown) => void) | undefined
}

/** Levels of a factor, and of one that tells curves apart. */
const [many, few] = [7, 3]

/** Commas between levels, not those within a law. */
const levelsOf = (text: string): PlainValue[] =>
  text
    .split(/,(?![^(]*\))/)
    .map((level) => level.trim())
    .filter((level) => level !== '')

/** How a metric changes over a range: the study as it was written, or one that is put together here. */
export function Sweep({ setting: { study, content } }: SweepProps) {
  const names = Object.keys(study.model.parameters)
  const metrics = study.description.metrics.map(({ name }) => name)
  const hasOwn = content.vary !== undefined && (content.charts ?? []).length > 0
  const [factor, setFactor] = useState(hasOwn ? '' : names[0]!)
  const [levels, setLevels] = useState(hasOwn ? '' : usualLevels(study.model.parameters[names[0]!]!, many))
  const [by, setBy] = useState('')
  const [curves, setCurves] = useState('')
  const [metric, setMetric] = useState(metrics[0]!)
  const [asked, setAsked] = useState<Content | undefined>()
  const [isStopped, setIsStopped] = useState(false)
  const explored = useExplored(isStopped ? undefined : asked)
  const { progress } = explored
  const isDone = progress !== undefined && progress.done === progress.total
  const isRunning = asked !== undefined && !isStopped && !isDone && explored.problem === undefined
  const begin = (event: Event): void => {
    event.preventDefault()
    setIsStopped(false)
    const second = by === '' ? undefined : { factor: by, levels: levelsOf(curves) }
    if (factor === '') setAsked(asWritten(content))
    else if (factor === time) setAsked(timeOf(content, metric, second))
    else setAsked(sweepOf(content, { factor, levels: levelsOf(levels), curves: second, metric }))
  }
  const levelsFor = (name: string, count: number): string =>
    name === '' || name === time ? '' : usualLevels(study.model.parameters[name]!, count)
  const chooseFactor = (name: string): void => {
    setFactor(name)
    setLevels(levelsFor(name, many))
  }
  const chooseCurves = (name: string): void => {
    setBy(name)
    setCurves(levelsFor(name, few))
  }
  return (
    <section aria-labelledby="sweep" class="sweep">
      <h2 id="sweep">Parameter sweep</h2>
      <form onSubmit={begin}>
        <label>
          Vary
          <Select value={factor} among={names} onChoose={chooseFactor}>
            {hasOwn && <option value="">as in the study</option>}
            {Number.isFinite(study.description.horizon) && <option value={time}>nothing: over time</option>}
          </Select>
        </label>
        {factor !== '' && (
          <>
            {factor !== time && (
              <label class="levels">
                Levels
                <input type="text" value={levels} onInput={({ currentTarget }) => setLevels(currentTarget.value)} />
              </label>
            )}
            <label>
              A curve for each
              <Select value={by} among={names.filter((name) => name !== factor)} onChoose={chooseCurves}>
                <option value="">one curve</option>
              </Select>
            </label>
            {by !== '' && (
              <label class="levels">
                Curves at
                <input type="text" value={curves} onInput={({ currentTarget }) => setCurves(currentTarget.value)} />
              </label>
            )}
            <label>
              Show
              <Select value={metric} onChoose={setMetric}>
                {metrics.map((name) => (
                  <option key={name} value={name}>
                    {inWords(name)}
                  </option>
                ))}
              </Select>
            </label>
          </>
        )}
        <button type="submit">Sweep</button>
        {isRunning && (
          <button type="button" onClick={() => setIsStopped(true)}>
            Stop
          </button>
        )}
      </form>
      {explored.problem !== undefined && <p role="alert">{explored.problem}</p>}
      {explored.report && isRunning && <UnderWay report={explored.report} />}
      {asked && progress && <Charts progress={progress} content={asked} />}
    </section>
  )
}

/** The charts of a sweep, as `meanwhile sweep` draws them, from the runs that are there. */
function Charts({ progress }: { readonly progress: Progress; readonly content: Content }) {
  const [drawn, setDrawn] = useState<readonly { id: string; svg: string; caption: string }[]>([])
  const [problem, setProblem] = useState<string | undefined>()
  const { results, done, total } = progress
  const isDone = done === total
  useEffect(() => {
    let isCurrent = true
    const draw = async (): Promise<void> => {
      const charts = []
      for (const { id } of results.description.charts) charts.push({ ...(await results.chart(id)), id })
      if (!isCurrent) return
      setDrawn(charts)
      setProblem(undefined)
    }
    // Some charts need more than the first runs.
    draw().catch((error: unknown) => isCurrent && isDone && setProblem((error as Error).message))
    return () => {
      isCurrent = false
    }
  }, [results])
  return (
    <>
      <p role="status" data-swept={isDone}>
        {isDone ? `All ${total} runs are done.` : `${done} of ${total} runs`}
        {drawn.length === 0 && problem === undefined && ' Drawing the charts ...'}
      </p>
      {problem !== undefined && <p role="alert">{problem}</p>}
      <div class="charts">
        {drawn.map(({ id, svg, caption }) => (
          <figure key={id}>
            <div class="chart" role="img" aria-label={caption} dangerouslySetInnerHTML={{ __html: svg }} />
            <figcaption>{caption}</figcaption>
          </figure>
        ))}
      </div>
    </>
  )
}
