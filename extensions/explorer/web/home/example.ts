/** A system as people draw it, just below the load at which it breaks. */
export const example = {
  title: 'Three web servers and a database',
  system: {
    clients: { part: 'open-clients', rate: '66/s', calls: 'loadBalancer' },
    loadBalancer: { part: 'balancer', policy: 'least-loaded', calls: 'webServers' },
    webServers: { part: 'station', copies: 3, work: 'exponential(20ms)', calls: 'database' },
    database: { part: 'station', work: 'exponential(8ms)' },
  },
  run: { warmUp: '10s', horizon: '110s', replications: 5 },
} as const

/** What `meanwhile limit --at-most 20` finds for the example: the load, 1/s, at which the 99th percentile of the latency reaches `latency`. */
export const breaking = { latency: '200ms', mean: 67, halfWidth: 3 } as const
