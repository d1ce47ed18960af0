import type { Metrics } from '../../definition.ts'

export const metrics = {
  meanDownload: { unit: 's', doc: 'Mean download time, from joining until the last piece arrives.' },
  medianDownload: { unit: 's', doc: 'Median download time.' },
  p95Download: { unit: 's', doc: '95th percentile of the download time.' },
  lastDownload: { unit: 's', doc: 'Longest download time of any leecher.' },
  makespan: { unit: 's', doc: 'Time until the last leecher is done; no value while leechers remain.' },
  lowerBound: {
    unit: 's',
    doc: 'Lower bound, for any protocol, on the time until all peers of an initial crowd have the file. It is the longest of three times: for the original source to upload one copy, for the slowest peer to download one, and for all uplinks together to upload one per peer.',
  },
  typicalTime: { unit: 's', doc: 'Mean download time of leechers with typical (neither fast nor slow) links.' },
  fastTime: { unit: 's', doc: 'Mean download time of leechers with fast links.' },
  slowTime: { unit: 's', doc: 'Mean download time of leechers with slow links.' },
  contributorTime: { unit: 's', doc: 'Mean download time of leechers that are not free riders.' },
  freeRiderTime: { unit: 's', doc: 'Mean download time of free riders (leechers that upload nothing).' },
  meanStay: { unit: 's', doc: 'Mean time a peer spends as a leecher, including aborted downloads, T.' },
  uploadUse: {
    unit: '1',
    doc: 'Utilisation of the uplinks of leechers: bits uploaded divided by what the uplinks could have carried.',
  },
  downloadUse: { unit: '1', doc: 'Utilisation of the downlinks of leechers: bits downloaded divided by capacity.' },
  originShare: { unit: '1', doc: 'Fraction of downloaded bits that came from the initial seeds.' },
  waste: {
    unit: '1',
    doc: 'Fraction of downloaded bits that were wasted on duplicate or interrupted blocks.',
  },
  maxServed: { unit: 'files', doc: 'Most data that any leecher uploaded before completing, divided by the file size.' },
  fairness: { unit: '1', doc: "Jain's fairness index of the amounts that leechers uploaded; 1: all equal." },
  meanLeechers: { unit: 'leechers', doc: 'Time-average number of leechers, x.' },
  meanSeeds: { unit: 'seeds', doc: 'Time-average number of seeds, excluding the initial seeds, y.' },
  growth: {
    unit: 'leechers/s',
    doc: 'Mean rate of change in the number of leechers over the measurement period.',
  },
  completed: { unit: 'leechers', doc: 'Number of leechers that completed the download.' },
  aborted: { unit: 'leechers', doc: 'Number of leechers that aborted the download.' },
} satisfies Metrics
