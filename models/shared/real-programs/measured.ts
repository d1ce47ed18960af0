// The values are written by `npm run bench -- real --publish`.
import type { ProgramName } from './settings.ts'

/** What a real program did. */
export interface Measured {
  readonly version: string
  /** By setting and metric: the mean of the runs, and the half-width of its 95 % interval. */
  readonly values: Readonly<Record<string, Readonly<Record<string, readonly [mean: number, halfWidth: number]>>>>
}

export const measured: Readonly<Record<ProgramName, Measured>> = {
  libtorrent: {
    version: 'libtorrent 2.0.8.0',
    values: {
      '4 of 20 ride free, 5 slots': {
        contributorTime: [303, 16],
        extraTime: [0.1137, 0.23],
        freeRiderTime: [334.8, 50],
      },
      '10 of 20 are slow, 5 slots': { extraTime: [0.1116, 0.21], slowTime: [209.8, 25], typicalTime: [190.6, 18] },
      '6 of 24 ride free': { contributorTime: [299.8, 15], extraTime: [0.03295, 0.071], freeRiderTime: [309.4, 20] },
      '10 of 20 are slow': { extraTime: [0.1198, 0.082], slowTime: [250.2, 11], typicalTime: [223.9, 7.7] },
      '6 of 30 ride free': { contributorTime: [332.5, 12], extraTime: [0.07222, 0.13], freeRiderTime: [356.3, 42] },
      '8 of 16 are slow': { extraTime: [0.3242, 0.073], slowTime: [192.3, 4], typicalTime: [145.5, 5.9] },
      '12 stay, slow seed': { meanDownload: [262, 4.2] },
      '6 of 18 ride free, 4 slots': {
        contributorTime: [262.5, 42],
        extraTime: [-0.01581, 0.044],
        freeRiderTime: [257.1, 31],
      },
    },
  },
  sockets: {
    version: 'Linux 7.3',
    values: {
      '1 thread, backlog 1, one SYN': {
        meanResponse: [0.3348, 0.0019],
        p99Response: [0.5939, 0.0012],
        rejection: [0.1065, 0.0071],
      },
      '2 threads, backlog 3, one SYN': {
        meanResponse: [0.3875, 0.0067],
        p99Response: [1.283, 0.022],
        rejection: [0.1601, 0.0092],
      },
      '1 thread, backlog 2': { meanResponse: [0.6332, 0.097], p99Response: [3.49, 1] },
      '2 threads, backlog 1': { meanResponse: [0.5037, 0.028], p99Response: [3.229, 0.28] },
      '3 threads, backlog 2, one SYN': {
        meanResponse: [0.208, 0.0017],
        p99Response: [0.7732, 0.015],
        rejection: [0.1493, 0.0037],
      },
      '1 thread, backlog 5, one SYN': {
        meanResponse: [0.4485, 0.011],
        p99Response: [0.6997, 0.00044],
        rejection: [0.1229, 0.0083],
      },
      '4 threads, backlog 4': { meanResponse: [0.6024, 0.055], p99Response: [3.24, 0.35] },
      '1 thread, backlog 3': { meanResponse: [0.4545, 0.035], p99Response: [3.035, 0.35] },
    },
  },
  java: {
    version: 'OpenJDK 17',
    values: {
      '32 core threads that time out': { liveThreads: [25.58, 0.17], meanResponse: [0.5992, 0.0078] },
      'cached pool': { liveThreads: [9.859, 0.11], meanResponse: [0.5982, 0.0077] },
      '2 to 10 threads, queue of 5': { liveThreads: [9.992, 0.012], meanResponse: [0.6135, 0.0076] },
      '2 to 4 threads, caller runs': { liveThreads: [4, 0], meanResponse: [0.5397, 0.0081] },
      '4 to 24 threads, queue of 10': { liveThreads: [13.04, 0.37], meanResponse: [0.409, 0.0022] },
      '3 to 12 threads, no queue': { liveThreads: [11.79, 0.028], meanResponse: [0.4992, 0.0058] },
      '12 to 16 threads that time out': { liveThreads: [7.896, 0.1], meanResponse: [0.5007, 0.0047] },
      '2 to 6 threads, oldest dropped': { liveThreads: [6, 0], meanResponse: [0.7326, 0.017] },
    },
  },
  grpc: {
    version: 'grpc-js 1.14.7',
    values: {
      '30 % errors': { success: [0.9918, 0.0021], transmissions: [1.411, 0.017] },
      '15 % errors, throttle': { success: [0.8498, 0.0092], transmissions: [1, 0.00051] },
      '90 % errors, 8 attempts': { success: [0.4096, 0.0071], transmissions: [4.092, 0.016] },
      'hedging, 2 servers': { 'clients.success': [0.9378, 0.0057], 'web.calls': [14.2, 0.18] },
      '60 % errors, deadline': { success: [0.7836, 0.0087], transmissions: [1.994, 0.01] },
      '20 % errors, throttle': { success: [0.8752, 0.054], transmissions: [1.098, 0.056] },
      '75 % errors, 7 attempts': { success: [0.764, 0.011], transmissions: [3.031, 0.051] },
      'hedging, 3 servers': { 'clients.success': [0.9183, 0.0079], 'web.calls': [17.49, 0.23] },
    },
  },
  tcp: {
    version: 'Linux 7.3',
    values: {
      '1 MB, no loss': { latency: [4.804, 0.011] },
      '2 MB, queue of 25': { latency: [4.505, 0.024] },
      '500 kB, 1 % loss': { latency: [3.389, 0.22] },
      '500 kB, 3 % loss': { latency: [6.891, 0.51] },
      'two flows of 1 MB': { latency: [8.282, 0.048] },
      '300 kB, no loss': { latency: [0.7912, 0.013] },
      '1 MB, 0.5 % loss': { latency: [3.18, 0.11] },
      '400 kB, 2 % loss': { latency: [1.279, 0.083] },
      '200 kB, 3 % loss': { latency: [2.332, 0.14] },
      'two flows of 2 MB': { latency: [10.88, 0.17] },
    },
  },
}
