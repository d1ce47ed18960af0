title: Does a retry budget end a retry storm?
question: The database is slow for 10 s. Do requests succeed again a minute later?
system:
  clients:  { part: open-clients, rate: 150/s, calls: retry }
  retry:    { part: retry, attempts: 3, timeout: 1s, backoff: none, calls: database }
  database: { part: station, servers: 12, work: exponential(40ms) }
faults:
  - { kind: slow, part: database, by: 10, at: 10s, for: 10s }
vary: { retry.budget: [10%, 50%, unlimited] }
run: { warmUp: 80s, horizon: 110s, replications: 5 }
accept: { long-warm-up: only what the outage leaves behind is measured }
measure: [clients.success, retry.tries]
