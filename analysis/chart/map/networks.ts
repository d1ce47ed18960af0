/** `network.json`: the networks of the design points that the maps of a study show. */
import * as z from 'zod'
import { AnalysisError } from '../../errors.ts'

export const networksFile = 'network.json'

/** The metric that a map shows. */
export const mapMetric = 'network.utilisation'

/** The largest network that a map draws. */
export const largestMap = { sites: 1000, links: 5000 }

const site = z.number().int().min(0)
/** One direction of a link: its level of `network.utilisation`, or null if it has no bandwidth. */
const way = z.string().nullable()

const networkSchema = z
  .object({
    /** The ids of the design points that have this network. */
    points: z.array(z.string()),
    names: z.array(z.string()).min(1).max(largestMap.sites),
    /** A one-way link has no way back. */
    links: z
      .array(z.tuple([site, site, way, way.optional()]))
      .max(largestMap.links)
      .optional(),
    latencies: z.array(z.array(z.number())).optional(),
    ends: z.array(site).optional(),
    coordinates: z.array(z.tuple([z.number(), z.number()]).nullable()).optional(),
    /** In which replications each site has hosts. */
    hosts: z.array(z.enum(['all', 'some', 'none'])),
  })
  .refine(({ names, links = [], ends = [], latencies, hosts }) => {
    const numbers = [...ends, ...links.flatMap(([from, to]) => [from, to])]
    const bySite = [hosts, latencies ?? hosts, ...(latencies ?? [])]
    return numbers.every((one) => one < names.length) && bySite.every(({ length }) => length === names.length)
  })

export type MappedNetwork = z.infer<typeof networkSchema>

/** Each network has a line of its own. */
export const networksText = (networks: readonly MappedNetwork[]): string =>
  `[\n${networks.map((network) => JSON.stringify(network)).join(',\n')}\n]\n`

/** @throws AnalysisError for a text that `networksText` has not written */
export function parseNetworks(text: string, path: string): MappedNetwork[] {
  try {
    return z.array(networkSchema).parse(JSON.parse(text))
  } catch (cause) {
    throw new AnalysisError(`${path} is damaged. Delete it and sweep the study again: its saved runs are reused.`, {
      cause,
    })
  }
}
