import { math } from '../../../engine/index.ts'
import { claimsWith, type Claim, type RunLength } from '../../framework/model/claims/claim.ts'

const arithmetic = 'Arithmetic: k round trips one after the other and b bytes, k r + 8 b / B'
const wideArea = 'Lai and Nieh, "On the performance of wide-area thin-client computing", ACM TOCS 24(2), 2006, abstract'
const slowMotion =
  'Nieh, Yang and Novik, "Measuring thin-client performance using slow-motion benchmarking", ACM TOCS 21(1), 2003; arithmetic: 1 / (frame rate x time of a frame)'
const jackson =
  'Jackson, Operations Research 5(4), 1957: each service is an M/M/1 queue, R = sum of V S / (1 - lambda V S)'
const bcmp = 'Baskett, Chandy, Muntz and Palacios, "Open, closed, and mixed networks of queues", JACM 22(2), 1975'

const short: RunLength = { warmUp: 10, horizon: 1010, replications: 10 }

/** Only the editor, with no network delay. */
const editorAlone = { fileCalls: 0, rtt: 0, bandwidth: 'unlimited' }
/** A faulty client sends 200 requests per second, the others 30; capacity is 100. */
const besideFaulty = { ...editorAlone, load: 'open', arrivalRate: '30/s', faultyRate: '200/s' }

/** Round trip at which both protocols take the same time: 49 round trips make up for 900 kB. */
const even = (0.8 - 0.08) / 49

const run = { horizon: 300, replications: 3 }
const claim = claimsWith({ run })
const faulty = claimsWith({ parameters: besideFaulty, run: { warmUp: 10, horizon: 210, replications: 10 } })
const video = claimsWith({ source: slowMotion, parameters: { load: 'video', editorTime: 0, fileCalls: 0 }, run })

export default [
  ...[0.001, 0.066, 0.2].flatMap((rtt): Claim[] => [
    claim(
      `Fifty synchronous requests and 100 kB take ${(0.08 + 50 * rtt).toFixed(2)} s at a round-trip time of ${rtt * 1000} ms.`,
    )
      .from(arithmetic)
      .with({ protocol: 'x11', rtt })
      .gives({ drawingTime: 0.08 + 50 * rtt }),
    claim(`An image of 1 MB takes ${(0.8 + rtt).toFixed(2)} s at a round-trip time of ${rtt * 1000} ms.`)
      .from(arithmetic)
      .with({ protocol: 'picture', rtt })
      .gives({ drawingTime: 0.8 + rtt }),
  ]),
  ...['x11', 'picture'].map((protocol) =>
    claim(
      `With a round trip of 14.7 ms ${protocol === 'x11' ? 'many round trips take as long as many bytes' : 'many bytes take as long as many round trips'}.`,
    )
      .from(`${arithmetic}; equal at r = (b2 - b1) / B / (k1 - k2)`)
      .with({ protocol, rtt: even })
      .gives({ drawingTime: 0.8 + even }),
  ),
  claim('Over a wide-area link, halving the latency helps more than unlimited bandwidth.')
    .from(`${wideArea}: latency is often the limiting factor`)
    .with({ protocol: 'x11' })
    .order({ response: { with: { rtt: '33ms' }, is: 'less', than: { bandwidth: 'unlimited' } } }),
  claim('Trading bytes for more round trips increases the response time.')
    .from(`${wideArea}: bandwidth optimisations often reduce performance`)
    .with({ protocol: 'picture' })
    .order({
      response: {
        with: { 'picture.roundTrips': 1 },
        is: 'less',
        than: { 'picture.roundTrips': 20, 'picture.bytes': '100kB' },
      },
    }),
  claim(
    'The editor (one visit per update), file service (two) and block service (two) behave as independent M/M/1 queues.',
  )
    .from(jackson)
    .with({ load: 'open', arrivalRate: '30/s' })
    .run(short)
    .gives({ serverTime: 0.01 / 0.7 + 0.01 / 0.7 + 0.02 / 0.4, throughput: 30, response: 3.38 + 0.55 / 7 }),
  claim('When a cache serves three of five calls, the file service becomes the bottleneck.')
    .from(jackson)
    .with({
      load: 'open',
      arrivalRate: '20/s',
      editorTime: 'exponential(5ms)',
      fileTime: 'exponential(8ms)',
      blockTime: 'exponential(12ms)',
      fileCalls: 4.5,
      blockCalls: 0.4,
    })
    .run({ warmUp: 10, horizon: 2010, replications: 10 })
    .gives({ serverTime: 0.005 / 0.9 + 0.036 / 0.28 + 0.0216 / 0.568 }),
  claim('Ten users with no think time keep three equal services 83 % busy.')
    .from('Balanced closed network: Reiser and Lavenberg, JACM 27(2), 1980: X = N / ((N + K - 1) D)')
    .with({ ...editorAlone, fileCalls: 2, blockCalls: 0.5, think: 0, 'x11.bytes': 0 })
    .run({ warmUp: 10, horizon: 210, replications: 10 })
    .gives({ throughput: 10 / 0.12, serverTime: 0.12 }),
  claim('The 99th percentile of the response time is 4.6 times the mean.')
    .from('M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 5.6: the time in system is exponential')
    .with({ ...editorAlone, load: 'open', arrivalRate: '50/s' })
    .run(short)
    .gives({ p99Latency: 0.02 * math.ln(100) }),
  faulty('With a quota of one update, a flooding client slows the others by a factor of only 1.7.')
    .from(`${bcmp}: S / (1 - rho) x (1 + fraction of time that its update is in the system)`)
    .with({ quota: 1 })
    .gives({ serverTime: (0.01 / 0.7) * (1 + 2 / 2.7), faultyThroughput: (200 * 0.7) / 2.7, success: 1 }),
  faulty('With ten shared slots and no quota, the flooding client fills them and 57 % of other updates are rejected.')
    .from('M/M/1/K: Kleinrock, Queueing Systems vol. 1 (1975), section 3.6')
    .with({ room: 10 })
    .gives({ success: (math.pow(2.3, 10) - 1) / (math.pow(2.3, 11) - 1) }),
  faulty('A per-client quota of slots isolates the other clients from a faulty one.')
    .from(`${bcmp}: 0.07 % are rejected instead of 57 %`)
    .with({ room: 10 })
    .order({ success: { with: { quota: 2 }, is: 'greater', than: { quota: 'unlimited' } } }),
  video('At 10 Mbps, half the frames of a video with 100 kB frames are displayed, even without round trips.')
    .with({ clients: 3, 'x11.roundTrips': 0 })
    .gives({ quality: 1 / (24 * 0.08) }),
  video('A screen that requests each 20 kB frame over a 66 ms round trip displays 12 frames per second.')
    .with({ frameRate: '20/s', protocol: 'picture', 'picture.bytes': '20kB' })
    .gives({ quality: 1 / (20 * 0.082) }),
]
