/** The topic of all lessons. */
export const incidentsTopic = 'Incidents'

/** The topics of the bundled studies in the order in which they are listed, each with its areas. */
export const topics: Readonly<Record<string, readonly string[]>> = {
  [incidentsTopic]: ['systems'],
  'Queues and capacity': ['queueing'],
  'Building blocks': ['parts'],
  'Remote calls and retries': ['rpc'],
  'Threads and servers': ['threads', 'servers'],
  'Clusters and scheduling': ['clusters', 'machines', 'control'],
  'Web, caches and delivery': ['web', 'webos'],
  'Messaging and streaming': ['messaging'],
  'Consistency and transactions': ['coordination', 'transactions'],
  Networks: ['network'],
  'Names and directories': ['naming'],
  'Peer to peer': ['p2p'],
}

/** The topic of the study `area/name`. A new area is a topic of its own. */
export function topicOf(name: string): string {
  const area = name.split('/')[0]!
  return Object.keys(topics).find((topic) => topics[topic]!.includes(area)) ?? area
}
