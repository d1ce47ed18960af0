import type { Entries } from './entries.ts'

/** The main models, systems and their parts. */
export const models: Entries = {
  'models/threads/thread-pool/README': {
    'thread-pool-on-a-multicore-machine': `how many threads do I need; size a thread pool;
      optimal number of worker threads`,
    'main-parameters': `set the number of threads, cores or clients of the pool; bounded queue of a thread pool;
      context switch overhead; CPU utilisation; I/O wait`,
    'how-far-to-trust-it': `assumptions of the thread pool model; locks, contention, garbage collection`,
    'how-it-works': `why does the throughput level off with more threads; CPU-bound or I/O-bound requests;
      threads per core`,
    figure: `throughput falls with too many threads, thrashing`,
  },
  'models/threads/thread-pool/reference': {
    schedulers: `CPU scheduling, time slice, quantum, preemption of threads`,
    'like-java': `Java ThreadPoolExecutor, core and maximum pool size`,
    parameters: `all settings of the thread pool; dynamic pool that grows and shrinks; idle thread time-out;
      what happens when the pool's queue is full, caller runs`,
    metrics: `queue length, busy threads, wait for a thread and rejection rate of the pool`,
    limitations: `what the thread pool model leaves out`,
  },
  'models/servers/organisation/README': {
    'server-architectures-iterative-concurrent-and-super-server': `threads against events;
      event loop or thread per request; compare web server architectures; iterative or concurrent server;
      single-threaded against multithreaded or forking server`,
    'main-parameters': `listen backlog, accept queue; cost of a fork or of creating a thread`,
    'how-it-works': `Apache prefork against nginx or Node; SEDA, staged server; process per request;
      asynchronous against blocking I/O`,
    'how-far-to-trust-it': `assumptions, accuracy and validation of the server model`,
  },
  'models/rpc/retries/README': {
    'remote-procedure-calls-with-retransmission': `simulate RPC retries; cost of lost requests or replies;
      retry amplification`,
    'how-it-works': `at-least-once, at-most-once and exactly-once semantics; duplicate requests, idempotency`,
    'main-parameters': `set the RPC time-out and number of retries; exponential back-off with jitter; retry budget;
      loss probability`,
    'how-far-to-trust-it': `assumptions, accuracy and validation of the RPC model`,
  },
  'models/p2p/chord/README': {
    chord: `simulate a DHT; lookup hops against the number of nodes`,
    'how-it-works': `finger table, successor list`,
    'main-parameters': `churn in Chord, node lifetime, session time; size of the ring; failed nodes;
      recursive or iterative lookup; stabilisation interval; lookup failure rate`,
    'run-it': `run the Chord model; average hop count, path length; log N scaling`,
    'how-far-to-trust-it': `assumptions, accuracy and validation of the Chord model`,
  },
  'models/p2p/bittorrent/README': {
    'bittorrent-swarm': `simulate P2P file sharing, a torrent; download time of a swarm`,
    'how-it-works': `tit-for-tat, choking, optimistic unchoke, rarest first`,
    'main-parameters': `number of peers, seeders and leechers; free riders; file size, piece size;
      upload bandwidth of peers`,
    'extend-it': `my own piece selection or choking algorithm`,
    figure: `peer-to-peer against client-server distribution; makespan`,
    'how-far-to-trust-it': `assumptions, accuracy and validation of the BitTorrent model`,
  },
  'systems/systems': {
    systems: `model my own architecture or application without code; web server with a database, three-tier system;
      connect components in YAML; load balancer in front of app servers and a database;
      simulate my backend, API or web site`,
    overload: `warning that a part is overloaded; utilisation above 100 percent`,
    parts: `which components or building blocks exist`,
    'calls-between-parts': `one service calls another, in sequence or in parallel;
      several instances or replicas of a server; call with a probability; hot keys, key popularity`,
    'time-outs-and-retries': `add a request time-out or deadline; retry failed requests;
      which time-out should I choose; clients give up`,
    'a-full-queue': `bounded or finite queue, buffer size; limit the queue length; drop or reject requests when full;
      backpressure; capacity or maximum size of a queue`,
    'servers-with-different-speeds': `heterogeneous machines; one server is slower than the others`,
    'classes-of-requests': `read and write mix; high and low priority requests; several tenants or kinds of user`,
    faults: `simulate an outage, a server crash or downtime; chaos engineering, inject failures; slow database;
      random failures, MTBF and MTTR; measure the time to recover;
      what happens if one of several servers dies or goes down; availability under failures;
      a dependency returns errors or becomes slow; stop-the-world GC pauses of a JVM;
      recurring or periodic crashes and restarts of a server`,
    'kinds-of-failure': `HTTP status codes 500, 503, 429; retry only some errors`,
    'fields-of-faults-and-calls': `sweep the duration of a fault or the error rate`,
    'systems-that-broke': `examples of real incidents, post-mortems;
      cascading failure, retry storm, thundering herd, cache stampede`,
  },
  'systems/planning': {
    'capacity-planning': `capacity planning; search for a setting that meets an SLO or SLA`,
    'the-highest-load-limit': `maximum sustainable throughput;
      how many users or requests per second can my system handle; breaking point, saturation point, knee; stress test;
      highest load within an SLO; capacity of my system; at what load does it fall over; maximum RPS or QPS`,
    'sizes-for-a-load-plan': `how many servers, pods or instances do I need;
      will it survive double the traffic, Black Friday; find the bottleneck; headroom; sizing, provisioning;
      how many replicas or workers keep the p99 under a target; which component saturates first; traffic growth`,
    'the-cheapest-design-best': `minimise the cost; cheapest configuration that meets the SLO; fewest servers;
      reduce the cloud bill; right-sizing`,
  },
  'systems/explain': {
    'what-happened-in-a-run-explain': `why did my system fail or slow down; timeline of an incident; did it recover`,
    'cause-and-remedies---until': `root cause of a missed SLO; suggest a fix`,
  },
  'systems/formulas': {
    'answers-by-formula': `analytical solution without simulating; compare the simulation with queueing theory;
      mean value analysis; the simulation does not match the formula or the theory; back-of-the-envelope estimate`,
  },
  'systems/measurements': {
    'load-tests-and-access-logs': `import load test results from k6, JMeter, Locust, Gatling or wrk;
      read nginx or Apache logs`,
    'your-own-log': `parse a custom log format`,
    calibration: `calibrate or fit my model to real measurements;
      estimate unknown parameters or service times from production data;
      make the simulation match the latency of production`,
    'from-an-access-log-to-a-number-of-servers': `build a model from an access log`,
  },
  'systems/services': {
    services: `simulate microservices; Kubernetes pods and deployments`,
    'a-copy': `CPU limit, throttling of a container`,
    zones: `availability zone outage, multi-AZ; cross-zone latency`,
    rollouts: `rolling update, deploy or restart; deploy a new release gradually`,
  },
  'systems/traces': {
    'from-traces-to-a-study': `import OpenTelemetry, Jaeger or Zipkin traces; generate a model from production spans`,
    'writing-traces': `export simulated traces as OTLP`,
  },
  'systems/network': {
    'systems-on-a-network': `multi-region, geo-distributed system; network latency between services`,
  },
  'systems/rare-events': {
    'rare-events-rare': `estimate a very small probability; probability of a buffer overflow; five nines;
      importance splitting`,
  },
  'systems/verdicts': {
    'verdicts-holds-fails-or-undecided': `why is the answer undecided`,
    'failed-and-hanging-requests': `do failed, rejected or timed-out requests count in the latency;
      error rate, percentage of failed requests; latency looks better under overload`,
    'goodput-and-percentiles-of-all-requests': `fraction of requests within the SLO or deadline; measure goodput;
      percentiles that include failures; SLO attainment, error budget`,
  },
  'systems/llm': {
    'llm-services': `simulate LLM inference or AI agents`,
    'a-provider-and-its-limits': `OpenAI or Anthropic API rate limits, tokens per minute`,
    'a-server-of-your-own': `how many GPUs for serving a model; vLLM, time to first token`,
  },
  'systems/products': {
    products: `presets with the defaults of real software: nginx, Envoy, HAProxy, Kafka, Redis`,
  },
  'models/parts/autoscaler/README': {
    'part-an-autoscaler': `autoscaling, scale out and in with the load; Kubernetes HPA;
      start-up delay of new instances, cold start`,
  },
  'models/parts/balancer/README': {
    'part-a-load-balancer': `add a load balancer or reverse proxy; spread requests over servers`,
    'choosing-a-service': `round robin, least connections, join the shortest queue, power of two choices;
      sticky sessions, consistent hashing, sharding`,
  },
  'models/parts/batcher/README': {
    'part-a-batcher': `batch requests; group commit`,
  },
  'models/parts/bulkhead/README': {
    'part-a-bulkhead-or-pool-of-connections': `size a database connection pool; concurrency limit, semaphore`,
  },
  'models/parts/cache/README': {
    'part-a-cache': `add a cache in front of the database; hit rate or hit ratio; cache size, TTL`,
    eviction: `LRU or LFU replacement policy`,
    reads: `start with a warm or cold cache`,
    writes: `write-through, write-back, cache invalidation`,
    'concurrent-misses': `request coalescing, single flight, dogpile`,
  },
  'models/parts/circuit-breaker/README': {
    'part-a-circuit-breaker': `add a circuit breaker; fail fast`,
  },
  'models/parts/closed-clients/README': {
    'part-closed-loop-clients': `fixed number of concurrent or virtual users with think time;
      JMeter thread group, k6 VUs; closed workload`,
  },
  'models/parts/open-clients/README': {
    'part-open-loop-clients': `Poisson arrivals at a constant rate; set the requests per second, RPS or QPS;
      traffic generator; open workload; avoid coordinated omission; difference between open and closed loop`,
  },
  'models/parts/fallback/README': {
    'part-a-fallback': `graceful degradation; fail over to a backup`,
  },
  'models/parts/fan-out/README': {
    'part-a-fan-out': `scatter-gather, fork-join; wait for the slowest shard`,
  },
  'models/parts/health-check/README': {
    'part-a-health-check': `liveness or readiness probe; remove unhealthy servers`,
  },
  'models/parts/hedge/README': {
    'part-hedged-requests': `backup or speculative requests to cut the tail latency`,
  },
  'models/parts/queue/README': {
    'part-a-message-queue': `Kafka, RabbitMQ or SQS; producers and consumers, consumer lag;
      asynchronous background jobs; dead letters`,
  },
  'models/parts/rate-limiter/README': {
    'part-a-rate-limiter': `rate limiting, throttle requests; token bucket, leaky bucket;
      limit clients to a number of requests a second, quota`,
  },
  'models/parts/replicated-store/README': {
    'part-a-replicated-store': `database replication; read and write quorums, Cassandra, Dynamo`,
  },
  'models/parts/retry/README': {
    mechanism: `retries with exponential back-off and jitter; retry budget`,
  },
  'models/parts/station/README': {
    'part-a-station-of-servers': `model a server, database or disk; number of workers and service time`,
    disciplines: `priority queue, LIFO or shortest job first at a server`,
    'cores-cpu-limits-and-endpoints': `CPU with several cores shared by threads`,
  },
}
