import type { Setting } from '../setting/setting.ts'
import { commandOf, modelAlone } from './breaking-point.ts'
import './limit.css'
import { objectiveInWords } from './objective.ts'
import { QuestionFields } from './question-fields.tsx'
import { shareDone, tellProgress } from './tell-progress.ts'
import type { LimitSearch } from './use-limit.ts'

/** Factor on the size of the runs with each request to search further. */
const further = 8

/** The question, and its answer in one sentence. */
export function WhereItBreaks({ setting, search }: { readonly setting: Setting; readonly search: LimitSearch }) {
  const { question, state } = search
  if (question === undefined) return null
  const isSearching = state?.is === 'searching'
  const { model } = setting.study
  return (
    <section class="limit" aria-label="Where it breaks">
      <button type="button" class="button" onClick={isSearching ? search.stop : () => search.start()}>
        {isSearching ? (
          <>
            Searching … <span class="stop">Stop</span>
          </>
        ) : (
          'Where does it break?'
        )}
      </button>
      {isSearching && (
        <>
          <progress aria-label="Search" value={shareDone(state.probes)} />
          <p class="quiet">{tellProgress(state.asked.load, state.probes)}</p>
        </>
      )}
      <p role="status">
        {state?.is === 'stopped' && 'The search was stopped.'}
        {state?.is === 'done' && (
          <>
            {state.told.before}
            <strong>{state.told.number}</strong>
            {state.told.after}
          </>
        )}
      </p>
      {state?.is === 'failed' && <p role="alert">The search failed. {state.problem}</p>}
      {state?.is === 'done' && state.answer.isCutShort && state.told.value === undefined && (
        <button type="button" class="button plain" onClick={() => search.start(further * state.effort)}>
          Search higher loads (slower)
        </button>
      )}
      <details>
        <summary>Objective: {objectiveInWords(model, question.objective)}</summary>
        <QuestionFields {...{ question, search }} />
        <p class="quiet">
          A queue that keeps growing also misses the objective. ± reaches to the loads that are shown to meet and to
          miss it. The same search on the command line
          {modelAlone(setting) === undefined && ', with the saved study file'}:
        </p>
        <code>{commandOf(state?.is === 'done' ? state.answer : question)}</code>
      </details>
    </section>
  )
}
