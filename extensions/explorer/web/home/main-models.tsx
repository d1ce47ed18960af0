import pool from '../../../../results/published/threads/thread-pool/charts/throughput-by-crowding.svg?no-inline'
import servers from '../../../../results/published/servers/organisation/charts/throughput.svg?no-inline'
import retries from '../../../../results/published/rpc/retries/charts/executions.svg?no-inline'
import chord from '../../../../results/published/p2p/chord/charts/path-length.svg?no-inline'
import swarm from '../../../../results/published/p2p/bittorrent/charts/makespan.svg?no-inline'
import { mainModels } from '../topics.ts'

/** The picture of each model, and what it shows. */
const cards: Readonly<Record<string, readonly [picture: string, caption: string]>> = {
  'threads/thread-pool': [pool, 'More threads help until the cores are saturated.'],
  'servers/organisation': [servers, 'An iterative server saturates long before a concurrent server.'],
  'rpc/retries': [retries, 'After a lost reply, a retry may execute the same call twice.'],
  'p2p/chord': [chord, 'A lookup among N nodes takes about ½\u00A0log₂\u00A0N hops.'],
  'p2p/bittorrent': [swarm, 'Peers upload the pieces that they have, so a swarm outruns a server.'],
}

/** The five main models, each with a picture and a link to its page. */
export function MainModels() {
  return (
    <section class="main-models" aria-labelledby="main-models">
      <h1 id="main-models">See how distributed systems work</h1>
      <ul>
        {[...mainModels].map(([name, title]) => (
          <li key={name} class="stage">
            <h2>
              <a href={`#${name}`}>{title}</a>
            </h2>
            <img src={cards[name]![0]} alt="" />
            <p>{cards[name]![1]}</p>
          </li>
        ))}
      </ul>
    </section>
  )
}
