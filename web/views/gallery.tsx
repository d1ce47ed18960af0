import './gallery.css'
import { useState } from 'preact/hooks'
import { groupBy } from '../../analysis/group-by.ts'
import type { Curve, Entry } from '../catalogue.ts'
import { search } from '../search.ts'

/** Areas as people call them, in this order. */
const areas: Readonly<Record<string, string>> = {
  systems: 'Lessons: systems that broke, and why',
  queueing: 'Queues',
  rpc: 'Remote calls',
  servers: 'Servers',
  web: 'The web',
  clusters: 'Clusters',
  webos: 'Wide-area systems',
  naming: 'Naming',
  messaging: 'Messaging',
  threads: 'Threads',
  coordination: 'Coordination',
  machines: 'Machines',
  control: 'Control',
  p2p: 'Peer-to-peer',
  network: 'Networks',
  parts: 'Parts for building systems',
}

const areaOf = ({ name }: Entry): string => name.split('/')[0]!

/** By area; what has no name yet comes last. */
function byArea(entries: readonly Entry[]): [area: string, entries: Entry[]][] {
  const order = Object.keys(areas)
  const place = (area: string): number => (order.indexOf(area) + order.length) % order.length
  return [...groupBy(entries, areaOf)].toSorted(([a], [b]) => place(a) - place(b))
}

/** Every bundled study, found by typing. */
export function Gallery({ entries }: { readonly entries: readonly Entry[] }) {
  const [wanted, setWanted] = useState('')
  const { found, hint } = search(entries, wanted)
  return (
    <>
      <label class="search">
        Find a system
        <input
          type="search"
          placeholder="retry, load balancer, p99, Chord ..."
          value={wanted}
          onInput={({ currentTarget }) => setWanted(currentTarget.value)}
        />
      </label>
      <p>
        <a href="#draw">Draw a system of your own</a>
      </p>
      <p role="status">{found.length === 0 ? 'No matches. Try a single keyword.' : hint}</p>
      {byArea(found).map(([area, studies]) => (
        <section key={area} class={area}>
          <h2>{areas[area] ?? area}</h2>
          <ul class="gallery">
            {studies.map((entry) => (
              <Card key={entry.name} {...entry} />
            ))}
          </ul>
        </section>
      ))}
    </>
  )
}

function Card({ name, title, question, curves, drawing }: Entry) {
  return (
    <li>
      <a href={`#${name}`}>
        {drawing !== undefined && (
          <div class="drawing" aria-hidden="true" dangerouslySetInnerHTML={{ __html: drawing }} />
        )}
        {curves.length > 0 && <Curves curves={curves} />}
        <strong>{title}</strong>
        {question !== '' && <span>{question}</span>}
      </a>
    </li>
  )
}

function Curves({ curves }: { readonly curves: readonly Curve[] }) {
  return (
    <svg viewBox="-2 -2 104 44" aria-hidden="true">
      {curves.map((curve, i) => (
        <polyline key={i} class={`curve-${i}`} points={curve.map(([x, y]) => `${x * 100},${40 - y * 40}`).join(' ')} />
      ))}
    </svg>
  )
}
