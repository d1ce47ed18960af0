import type { Presets } from '../../framework/systems/parts/presets.ts'

export const presets = {
  libtorrent: {
    product: 'libtorrent',
    version: '2.0.8',
    source: 'https://github.com/arvidn/libtorrent/blob/v2.0.8/src/settings_pack.cpp',
    runAgainst: 'libtorrent 2.0',
    sets: {
      transferUnit: { value: 'block', doc: 'Peers request blocks of 16 KiB.' },
      client: {
        value: 'libtorrent',
        doc: 'The messages, the rate limiter, the choker and the piece picker follow its source.',
      },
      strictPriority: { value: false, doc: 'prioritize_partial_pieces is false.' },
      pipeline: { value: 500, doc: 'It requests the blocks of 3 s, up to max_out_request_queue.' },
      regularSlots: { value: 7, doc: 'unchoke_slots_limit is 8, of which a fifth, rounded down, is optimistic.' },
      chokeInterval: { value: '15s', doc: 'unchoke_interval is 15 s.' },
      optimisticRounds: { value: 2, doc: 'optimistic_unchoke_interval is 30 s.' },
      trackerList: { value: 200, doc: 'num_want is 200.' },
      maxNeighbours: { value: 200, doc: 'connections_limit is 200.' },
      seedChoking: { value: 'round-robin', doc: 'seed_choking_algorithm is round_robin.' },
    },
    options: {
      'unchoke_slots_limit 20': 'regularSlots: 16, optimisticSlots: 4',
      'seed_choking_algorithm fastest_upload': 'seedChoking: fastest',
      sequential_download: 'pieceSelection: in-order',
    },
    omits:
      'Allowed-fast pieces, snubbing with its request time-outs, and the buffers and windows of TCP. Its rate limiter is modelled as the uplink.',
  },
} satisfies Presets
