import type { ComponentChildren } from 'preact'
import entries from 'virtual:catalogue'
import type { Entry } from '../catalogue.ts'
import { isDocs } from '../docs/open-docs.tsx'
import type { Hit } from './manual.ts'
import { nearestTerm, search } from './search.ts'

/**
 * What the panel lists: the studies and sections that match a query or, without one, the studies of a topic.
 * @param hits the sections of the documentation; undefined while it is loaded
 * @param onAsk takes a word that is offered when nothing is found
 */
export function resultsFor(
  query: string,
  topic: string,
  hits: readonly Hit[] | undefined,
  onAsk: (word: string) => void,
): { readonly status: string; readonly list: ComponentChildren; readonly isFirstKnown?: boolean } {
  if (query.trim() === '')
    return { status: '', list: <Group heading={topic} studies={entries.filter((entry) => entry.topic === topic)} /> }
  const { best, others, hint } = search(entries, query)
  const count = best.length + others.length + (hits?.length ?? 0)
  if (hits && count === 0)
    return { status: '0 found', list: <NothingFound {...{ query, onAsk }} />, isFirstKnown: true }
  // Models come first, except on a page of the documentation and for a whole question.
  const isManualFirst = isDocs(location.hash) || query.trim().split(/\s+/).length > 3
  const manual = hits ? hits.length > 0 && <Sections hits={hits} /> : <p class="quiet">Searching the documentation …</p>
  const list = (
    <>
      {hint !== '' && <p class="hint">{hint}</p>}
      {isManualFirst && manual}
      {[...Map.groupBy(best, (entry) => entry.topic)].map(([heading, studies]) => (
        <Group key={heading} {...{ heading, studies }} />
      ))}
      {!isManualFirst && manual}
      {others.length > 0 && <Group heading="Also used or mentioned in" studies={others} />}
    </>
  )
  return {
    status: hits ? `${count} found` : '',
    list,
    isFirstKnown: hits !== undefined || (!isManualFirst && best.length > 0),
  }
}

function Sections({ hits }: { readonly hits: readonly Hit[] }) {
  return (
    <>
      <h2>Documentation</h2>
      <ul>
        {hits.map(({ id, address, page, title, heading, snippet }) => (
          <li key={id}>
            <a href={address}>
              <strong>{title === heading ? title : `${title} › ${heading}`}</strong> <code>{page}</code>{' '}
              <span>{snippet.map((piece, i) => (i % 2 === 0 ? piece : <mark key={i}>{piece}</mark>))}</span>
            </a>
          </li>
        ))}
      </ul>
    </>
  )
}

function Group({ heading, studies }: { readonly heading: string; readonly studies: readonly Entry[] }) {
  return (
    <>
      <h2>{heading}</h2>
      <ul>
        {studies.map(({ name, title, question }) => (
          <li key={name}>
            <a href={`#${name}`}>
              <strong>{title}</strong> <code>{name}</code> <span>{question}</span>
            </a>
          </li>
        ))}
      </ul>
    </>
  )
}

function NothingFound({ query, onAsk }: { readonly query: string; readonly onAsk: (word: string) => void }) {
  const words = new Set([nearestTerm(entries, query) ?? 'cache', 'cache', 'queue', 'retry', 'load balancer'])
  return (
    <div class="none">
      <h2>Nothing found for “{query.trim()}”</h2>
      <p class="quiet">
        Choose a topic, try one of these words, or <a href="#draw">draw the system yourself</a>.
      </p>
      <p class="acts">
        {[...words].slice(0, 4).map((word) => (
          <button key={word} type="button" class="button" onClick={() => onAsk(word)}>
            {word}
          </button>
        ))}
      </p>
    </div>
  )
}
