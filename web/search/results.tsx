import type { ComponentChildren } from 'preact'
import entries from 'virtual:catalogue'
import { groupBy } from '../../analysis/group-by.ts'
import type { Entry } from '../catalogue.ts'
import { nearestTerm, search } from './search.ts'

/**
 * What the panel lists: the studies that match a query or, without one, those of a topic.
 * @param onAsk takes a word that is offered when nothing is found
 */
export function resultsFor(
  query: string,
  topic: string,
  onAsk: (word: string) => void,
): { readonly status: string; readonly list: ComponentChildren } {
  if (query.trim() === '')
    return { status: '', list: <Group heading={topic} studies={entries.filter((entry) => entry.topic === topic)} /> }
  const { best, others, hint } = search(entries, query)
  if (best.length === 0) return { status: '0 found', list: <NothingFound {...{ query, onAsk }} /> }
  const list = (
    <>
      {hint !== '' && <p class="hint">{hint}</p>}
      {[...groupBy(best, (entry) => entry.topic)].map(([heading, studies]) => (
        <Group key={heading} {...{ heading, studies }} />
      ))}
      {others.length > 0 && <Group heading="Also used or mentioned in" studies={others} />}
    </>
  )
  return { status: `${best.length + others.length} found`, list }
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
