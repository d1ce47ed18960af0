import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import overview from 'virtual:overview'
import { NotLoaded } from '../not-loaded.tsx'
import { useAwaited } from '../use-awaited.ts'
import { incidentsTopic } from '../topics.ts'
import './models-panel.css'

const topics = [{ name: incidentsTopic, count: overview.incidents.length }, ...overview.topics]

const loadManual = async () => (await import('./manual.ts')).ready

/** What the panel was asked to show; each request is a new object. */
export interface Opening {
  /** Without one, the panel is as it was left. */
  readonly topic?: string
}

/** The bundled studies by topic, and the search, over the page. The browser returns the focus when it closes. */
export function ModelsPanel({ opening }: { readonly opening: Opening }) {
  const dialog = useRef<HTMLDialogElement>(null)
  const field = useRef<HTMLInputElement>(null)
  const [topic, setTopic] = useState(overview.topics[0]!.name)
  const [query, setQuery] = useState('')
  /** The query for which Enter was pressed, until its first result is known. */
  const [entered, setEntered] = useState<string | undefined>()
  const loaded = useAwaited(() => import('./results.tsx').catch(() => 'failed' as const), [opening])
  const isAsked = query.trim() !== ''
  const manual = useAwaited(async () => (isAsked ? loadManual().catch(() => 'failed' as const) : undefined), [isAsked])
  const hits = manual === 'failed' ? [] : manual?.searchManual(query)
  const choose = (name: string): void => {
    setTopic(name)
    setQuery('')
  }
  const close = (): void => dialog.current!.close()
  useLayoutEffect(() => {
    if (opening.topic !== undefined) choose(opening.topic)
    if (!dialog.current!.open) dialog.current!.showModal()
    field.current!.select()
    addEventListener('hashchange', close)
    return () => removeEventListener('hashchange', close)
  }, [opening])
  // On a phone the topics are a row that scrolls.
  useEffect(
    () =>
      void dialog.current!.querySelector('[aria-pressed=true]')?.scrollIntoView({ block: 'nearest', inline: 'center' }),
    [opening, topic],
  )

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.isComposing) return
    const stops = [field.current!, ...dialog.current!.querySelectorAll<HTMLElement>('.entries li a')]
    const at = stops.indexOf(event.target as HTMLElement)
    // A search field would take the first Escape to empty itself.
    if (event.key === 'Escape') close()
    else if (event.key === 'Enter' && at === 0 && isAsked) setEntered(query)
    else if (event.key === 'ArrowDown' && at >= 0) stops[at + 1]?.focus()
    else if (event.key === 'ArrowUp' && at > 0) stops[at - 1]!.focus()
    else return
    event.preventDefault()
  }
  // A click on the backdrop has the dialog as its target; a link may lead to the page that is shown.
  const onClick = ({ target }: MouseEvent): void => {
    if (target === dialog.current || (target as Element).closest('a') !== null) close()
  }
  const ask = (word: string): void => {
    setQuery(word)
    field.current!.focus()
  }
  const results = typeof loaded === 'object' ? loaded.resultsFor(query, topic, hits, ask) : undefined
  useLayoutEffect(() => {
    if (entered === query && results?.isFirstKnown !== true) return
    if (entered === query && dialog.current!.open) dialog.current!.querySelector<HTMLElement>('.entries li a')?.click()
    setEntered(undefined)
  }, [entered, query, results?.isFirstKnown])
  return (
    <dialog ref={dialog} class="models-panel" aria-label="Search" {...{ onKeyDown, onClick }}>
      <div class="find">
        <label for="find">Search the models and the documentation</label>
        <input
          ref={field}
          id="find"
          type="search"
          placeholder="load balancer, p99, how do I plot a CDF"
          autocomplete="off"
          spellcheck={false}
          maxLength={100}
          value={query}
          onInput={({ currentTarget }) => setQuery(currentTarget.value)}
        />
        <p class="quiet small" role="status">
          {results?.status}
        </p>
        <button type="button" class="button plain" onClick={close}>
          Close
        </button>
      </div>
      <div class="shelves">
        <ul class="topics" aria-label="Topics">
          {topics.map(({ name, count }) => (
            <li key={name}>
              <button
                type="button"
                class="topic"
                aria-pressed={!isAsked && name === topic}
                onClick={() => choose(name)}
              >
                {name} <span class="count">{count}</span>
              </button>
            </li>
          ))}
        </ul>
        {/* The key lets each new list start at its top. */}
        <div class="entries" key={`${topic} ${query}`}>
          {manual === 'failed' && <NotLoaded />}
          {loaded === 'failed' ? <NotLoaded /> : (results?.list ?? <p class="quiet">Loading …</p>)}
        </div>
      </div>
    </dialog>
  )
}

/** Where a slash is text. */
const typedIn =
  'input:not([type=range], [type=radio], [type=checkbox], [type=file]), textarea, select, [contenteditable]'

/** The last request for the models panel, and what makes another. The key `/` makes one from anywhere. */
export function usePanel(): [opening: Opening | undefined, open: (topic?: string) => void] {
  const [opening, setOpening] = useState<Opening | undefined>()
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== '/' || event.metaKey || (event.ctrlKey && !event.altKey)) return
      if (event.target instanceof Element && event.target.matches(typedIn)) return
      event.preventDefault()
      setOpening({})
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
  return [opening, (topic) => setOpening(topic === undefined ? {} : { topic })]
}
