/** The topic of the lessons that no other topic names. */
export const incidentsTopic = 'Incidents'

export const llmTopic = 'LLM services'

/** The titles of the main models, by the name of the model and of its bundled study. */
export const mainModels: ReadonlyMap<string, string> = new Map([
  ['threads/thread-pool', 'Thread pool'],
  ['servers/organisation', 'Server architectures'],
  ['rpc/retries', 'RPC with retries'],
  ['p2p/chord', 'Chord'],
  ['p2p/bittorrent', 'BitTorrent'],
])

/** The topics of the bundled studies in the order in which they are listed, each with its areas or, in their order, its studies. */
export const topics: Readonly<Record<string, readonly string[]>> = {
  [incidentsTopic]: ['systems'],
  'Queues and capacity': ['queueing'],
  [llmTopic]: [
    'systems/agents-at-the-limit',
    'systems/retry-after',
    'systems/large-or-small-servers',
    'systems/llm-gateway',
    'systems/long-prompts',
    'parts/llm-server',
    'parts/agents',
  ],
  'Building blocks': ['parts'],
  'Remote calls and retries': ['rpc'],
  'Threads and servers': ['threads', 'servers'],
  'Clusters and scheduling': ['clusters', 'machines', 'control'],
  'Web, caches and delivery': ['web', 'webos'],
  'Messaging and streaming': ['messaging'],
  'Consistency and transactions': ['coordination', 'transactions'],
  Protocols: ['protocols'],
  Networks: ['network'],
  'Names and directories': ['naming'],
  'Peer to peer': ['p2p'],
}

/** The topic of the study `area/name`. A new area is a topic of its own. */
export function topicOf(name: string): string {
  const area = name.split('/')[0]!
  const listing = (entry: string): string | undefined =>
    Object.keys(topics).find((topic) => topics[topic]!.includes(entry))
  return listing(name) ?? listing(area) ?? area
}
