// Random lookups and downloads, each with the longer runs of the same model that give its truth. Times are in seconds.
import type { Random } from '../reference/draw.ts'
import { pick, scaled, type Window } from './questions.ts'
import { AMPLE } from './scoring.ts'

interface Study {
  readonly model: string
  readonly fix: object
  readonly network?: object
  readonly run?: Partial<Window> & { readonly replications?: number }
}

export interface P2pQuestion {
  readonly study: Study
  readonly reference: Study
  readonly metrics: readonly string[]
  /** The metrics for which the run is ample. */
  readonly ample: readonly string[]
}

export const p2pRoutes = {
  lookups: (random: Random) => pick(random, [staticRing, staticRing, chordUnderChurn, runningProtocol])(random),
  downloads: (random: Random) => pick(random, [flashCrowd, poissonLeechers])(random),
}

const LOOKUP_MEANS = ['meanLatency', 'timeouts', 'messages']
const LOOKUP_METRICS = [...LOOKUP_MEANS, 'p99Latency']
const DOWNLOAD_MEANS = ['meanDownload', 'meanStay']
const DOWNLOAD_METRICS = [...DOWNLOAD_MEANS, 'p95Download']

/** Runs towards a steady state, in relaxation times. */
const SHORT_RUNS = [
  { warmUp: 0, horizon: 0.5 },
  { warmUp: 0.5, horizon: 3 },
]
const AMPLE_RUN = { warmUp: AMPLE.warmUp, horizon: AMPLE.warmUp + AMPLE.mean.length }
const REFERENCE_RUN = { warmUp: 20, horizon: 320 }
/** So many that the horizon ends the run. */
const ENDLESS_LOOKUPS = 1e7

const CHORD = {
  model: 'p2p/chord',
  fix: { keys: 0, successors: 8 },
  upkeep: { stabilisePeriod: 'uniform(200s, 400s)' },
}
const KADEMLIA = { model: 'p2p/kademlia', fix: { bucketSize: 4 }, upkeep: { refreshPeriod: 1200 } }
const PASTRY = { model: 'p2p/pastry', fix: { leafSet: 4 }, upkeep: { leafSetPeriod: 400, tablePeriod: 1200 } }

/** Nothing changes in a static ring, so neither a warm-up nor a horizon may change an answer. */
function staticRing(random: Random): P2pQuestion {
  const overlay = pick(random, [CHORD, CHORD, KADEMLIA, PASTRY])
  const nodes = pick(random, [64, 256])
  const failedFraction = pick(random, [0.1, 0.3])
  const timeout = pick(random, [0.5, 2])
  const network = overlay !== PASTRY && random() < 0.5 && { network: { latency: 0.05 } }
  const lookups = AMPLE.p99.successes
  // Chord starts its lookups within 10 s. The others make one at a time.
  const rate = overlay === CHORD && { arrivalRate: lookups / 10 }
  const fix = { ...overlay.fix, nodes, failedFraction, timeout, lookups, ...rate }
  const ring = { model: overlay.model, fix, ...network }
  const cut = pick(random, [undefined, undefined, { horizon: 3 }, { warmUp: 5 }, { warmUp: 2, horizon: 10 }])
  return {
    study: { ...ring, run: cut ?? {} },
    reference: { ...ring, fix: { ...fix, lookups: 4 * lookups }, run: { replications: 20 } },
    metrics: LOOKUP_METRICS,
    ample: cut ? [] : LOOKUP_METRICS,
  }
}

/** The size of this ring is a random walk, which would stray too far in an ample run. */
function chordUnderChurn(random: Random): P2pQuestion {
  const churnRate = pick(random, [0.02, 0.05])
  const fix = { ...CHORD.fix, nodes: 128, churnRate, arrivalRate: 10, lookups: ENDLESS_LOOKUPS }
  const ring = { model: CHORD.model, fix }
  // A node refreshes one of its seven fingers every 30 s.
  const relaxation = 7 * 30
  const byLookups = { ...ring, fix: { ...fix, lookups: pick(random, [100, 1000]) } }
  const byHorizon = { ...ring, run: scaled(pick(random, SHORT_RUNS), relaxation) }
  return {
    study: pick(random, [byLookups, byHorizon]),
    reference: { ...ring, run: scaled({ warmUp: 5, horizon: 20 }, relaxation) },
    metrics: LOOKUP_METRICS,
    ample: [],
  }
}

function runningProtocol(random: Random): P2pQuestion {
  const overlay = pick(random, [CHORD, KADEMLIA, PASTRY])
  const session = 1200
  const churn = { protocol: 'running', lifetime: `exponential(${session}s)`, downtime: `exponential(${session}s)` }
  const fix = { ...overlay.fix, ...overlay.upkeep, ...churn, nodes: 32, lookups: ENDLESS_LOOKUPS }
  const question = steadyState(random, { model: overlay.model, fix }, session, LOOKUP_MEANS)
  const byLookups = { model: overlay.model, fix: { ...fix, lookups: pick(random, [50, 1000]) } }
  return { ...question, study: question.study.run ? question.study : byLookups, metrics: LOOKUP_METRICS }
}

/** A swarm, and the time that its slowest downlink needs for the file. */
function randomSwarm(random: Random) {
  // Downloads are slow, so that the reference is much longer than the default run. Rare choke rounds and large blocks keep it cheap.
  const fileBits = 400e6
  const download = 2e6
  const distribution = pick(random, ['swarm', 'client-server'])
  const slowClass = random() < 0.4 && { slowShare: 0.2, slowDownload: download / pick(random, [4, 20]) }
  const slowest = fileBits / (slowClass ? slowClass.slowDownload : download)
  const abortRate = random() < 0.3 ? 0.25 / slowest : 0
  const links = { initialSeeds: 2, seedUpload: 10 * download, upload: download, download, ...slowClass }
  const choking = distribution === 'swarm' && { chokeInterval: 50 }
  const file = { fileSize: fileBits / 8, pieces: 8, blocksPerPiece: 16, transferUnit: 'auto' }
  return { fix: { distribution, ...file, ...choking, ...links, abortRate }, slowest }
}

/** The truth is that of the whole crowd, in runs that last until all have left. */
function flashCrowd(random: Random): P2pQuestion {
  const { fix, slowest } = randomSwarm(random)
  const crowd = {
    model: 'p2p/bittorrent',
    fix: { ...fix, leechers: pick(random, [10, 30]), joinWindow: pick(random, [0, 300]) },
  }
  const time = slowest * pick(random, [0.5, 1.5])
  const cut = pick(random, [undefined, { horizon: time }, { warmUp: time }])
  return {
    study: { ...crowd, run: cut ?? {} },
    reference: { ...crowd, run: { horizon: REFERENCE_RUN.horizon * slowest, replications: 100 } },
    metrics: [...DOWNLOAD_METRICS, 'makespan'],
    ample: cut ? [] : [...DOWNLOAD_MEANS, 'makespan'],
  }
}

/** The ten upload slots of the seeds could serve these arrivals alone, so there is a steady state. */
function poissonLeechers(random: Random): P2pQuestion {
  const { fix, slowest } = randomSwarm(random)
  const arrivalRate = 6 / slowest
  const swarm = { model: 'p2p/bittorrent', fix: { ...fix, arrivals: 'poisson', arrivalRate } }
  // Waits for an upload slot lengthen a download.
  const relaxation = 2 * slowest
  return { ...steadyState(random, swarm, relaxation, DOWNLOAD_MEANS), metrics: DOWNLOAD_METRICS }
}

/** The default run, a short one, or one that is ample for means. */
function steadyState(random: Random, study: Study, relaxation: number, means: string[]): Omit<P2pQuestion, 'metrics'> {
  const run = pick(random, [undefined, pick(random, SHORT_RUNS), AMPLE_RUN])
  return {
    study: run ? { ...study, run: scaled(run, relaxation) } : study,
    reference: { ...study, run: { ...scaled(REFERENCE_RUN, relaxation), replications: 5 } },
    ample: run === AMPLE_RUN ? means : [],
  }
}
