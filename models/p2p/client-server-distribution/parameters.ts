import {
  bandwidth,
  boolean,
  bytes,
  choice,
  count,
  rate,
  type Resolved,
  share,
} from '../../framework/model/definition.ts'

export const parameters = {
  fileSize: bytes('102.4MB', 'Size of the file, F.', { min: 1 }),
  servers: count(1, 'servers', 'Number of servers that hold the file.', { max: 1_000_000 }),
  serverUpload: bandwidth('6Mbps', 'Upload bandwidth of each server, us.'),
  striping: boolean({
    default: true,
    doc: 'Whether each client downloads from all servers in parallel, rather than from one chosen at random.',
  }),
  slots: count(
    'unlimited',
    'slots',
    'Maximum number of concurrent downloads (per server, without striping); other clients wait in a FIFO queue.',
  ),
  arrivals: choice(
    ['poisson', 'flash-crowd'],
    'Client arrivals: a Poisson process, or all at the start (flash crowd).',
  ),
  clients: count(100, 'clients', 'Number of clients in the flash crowd, N.', { max: 10_000_000 }),
  arrivalRate: rate('0.004/s', 'Poisson arrival rate of clients, lambda.'),
  download: bandwidth('1500kbps', 'Download bandwidth of a typical client, d.', { unlimited: true }),
  fastShare: share(0, 'Fraction of clients with the fast downlink (fastDownload).'),
  fastDownload: bandwidth('6Mbps', 'Download bandwidth of a fast client.', { unlimited: true }),
}

export type Distribution = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  clients: { arrivals: 'flash-crowd' },
  arrivalRate: { arrivals: 'poisson' },
  fastDownload: { fastShare: { not: 0 } },
  striping: { servers: { not: 1 } },
}
