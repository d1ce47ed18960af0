import type { Entries } from './entries.ts'

/** The engine, protocols and the user's own code. */
export const programs: Entries = {
  'engine/your-own-project': {
    'getting-started': `create a new project; scaffold, init; keep my models in my own repository`,
    'other-ways-to-install': `npm install as a dependency or package; install from git or a tarball;
      uninstall or remove Meanwhile; install globally or locally; install without cloning`,
    'checks-in-ci': `GitHub Actions workflow; run simulations in continuous integration`,
    'a-model': `use npm packages or read a data file in my model; plain JavaScript in place of TypeScript;
      where do I put my model file; split a model into several files`,
    'run-a-typescript-program': `execute a .ts script; use the engine as a library; import the engine in my own code`,
    'from-a-program-a-notebook-or-a-test': `run a simulation or sweep from code, programmatically;
      JavaScript or TypeScript API`,
    breakpoints: `debug my model; attach a debugger, VS Code`,
    'mistakes-that-are-found': `async and await, promises or setTimeout in a model; global variables in a model;
      MISTAKE flag`,
    'type-errors': `TypeScript compiler errors, type checking`,
    warnings: `treat warnings as errors; ignore a warning about my code`,
  },
  'engine/concepts': {
    concepts: `how does discrete-event simulation work; basic ideas`,
    event: `schedule an event or callback; simulated clock against real time; time unit`,
    run: `what is one run`,
    'replication-and-confidence-interval': `what is a replication; why repeat a simulation;
      why do results depend on the seed; what is a confidence interval`,
    'process-and-resource': `simple queue with a server in code; customers arrive and wait`,
  },
  'engine/coming-from-simpy': {
    'coming-from-simpy': `port or migrate a SimPy model; equivalent of env.timeout, env.process, env.run;
      current simulation time; translate Python simulation code; differences from SimPy`,
    'reneging-and-priorities': `impatient customers leave the queue; PriorityResource`,
    'interrupts-and-preemption': `interrupt a process; PreemptiveResource; machine breakdown`,
    'containers-stores-and-conditions': `producer and consumer with a Store; wait for any or all of several events`,
  },
  'engine/adding-a-model': {
    '2-declare-parameters-and-metrics': `add a new parameter or output to my model`,
    '3-add-the-closed-forms': `add an analytical formula to my model`,
    '4-write-the-claims': `validate my model against theory or a paper`,
    '6-test-it': `unit tests for my model`,
  },
  'engine/find-out-why': {
    'find-out-why': `the latency is higher than expected; surprising or wrong result`,
    '1-ask-where-the-time-goes': `latency breakdown; where is the time of a request spent`,
    '2-look-at-the-messages': `sequence diagram of the messages`,
  },
  'engine/tracing': {
    'tracing-a-run': `event log or trace of a run; print every event; see what happens inside a simulation;
      Perfetto, Chrome trace; print debug output from my model; console.log, logging;
      follow one request through the system`,
    messages: `log or capture all messages or packets, like pcap`,
    fingerprints: `check that two runs are exactly identical; find where two runs diverge`,
  },
  'engine/in-a-browser': {
    'in-a-browser': `embed a simulation in my own web page`,
    'in-a-notebook': `Jupyter or Observable notebook`,
  },
  'engine/protocols': {
    protocols: `reference of nodes; Raft, Paxos or SWIM examples`,
    quorums: `wait for a majority of replies; Byzantine votes`,
    crashes: `persistent state that survives a restart`,
    metrics: `count the messages of my protocol, message complexity; commit latency`,
    'keys-of-the-network': `message size; CPU cost of a message; time-out of calls`,
  },
  'engine/network': {
    'a-medium-that-stations-share': `wireless, radio, ALOHA, CSMA, collisions`,
    packets: `router queues, RED, drop-tail`,
  },
  'engine/random': {
    'random-numbers': `random streams; common random numbers; Math.random`,
    arrivals: `generate a Poisson process in code`,
    'custom-distributions': `define my own distribution`,
    independence: `which random number generator, PRNG; quality of the randomness`,
    'bit-identical-results-on-every-platform': `the same results on every machine and platform;
      floating point differences`,
  },
  'engine/same-instant': {
    'simultaneous-events': `order of events at the same time; tie-breaking`,
    'when-a-run-ends': `run until a given time; when does the simulation stop;
      stop the simulation early or on a condition`,
  },
  'engine/README': {
    events: `cancel a scheduled event`,
    processes: `spawn, join or cancel a process; coroutines; wait for a signal, a condition or another process;
      run processes concurrently; race, time-out`,
    'clocks-of-machines': `clock skew and drift; vector clocks`,
    resources: `shared resource with a capacity; mutex, lock; change the number of servers during a run; shifts`,
    'inside-the-event-list': `data structure of the event queue`,
  },
  'code/your-code': {
    'your-code-in-simulated-time': `run my real Node.js or Express application in the simulation; virtual time`,
    'variables-and-credentials': `passwords, secrets and API keys`,
    'packages-that-were-tried': `which npm libraries work with my code`,
  },
  'code/testing-code': {
    'testing-code': `deterministic simulation testing of my service; find race conditions`,
  },
  'code/real-runs': {
    'real-runs': `run in real time, wall-clock time; measure the CPU time of my code`,
  },
  'models/servers/organisation/reference': {
    parameters: `all settings of the server model; keep-alive connections; refused connections, SYN retries`,
  },
  'models/rpc/retries/reference': {
    parameters: `all settings of RPC; server outage during calls; deadline propagation;
      hedging and circuit breaker in RPC`,
    metrics: `wasted work, duplicate executions, success rate of calls`,
    'like-grpc': `gRPC retry policy`,
  },
  'models/p2p/chord/reference': {
    parameters: `all settings of Chord; virtual nodes; replicate keys; number of lookups;
      proximity neighbour selection`,
    metrics: `maintenance traffic of Chord; keys per node, load balance; stretch`,
  },
  'models/p2p/bittorrent/reference': {
    parameters: `all settings of BitTorrent; seeders stay online or leave after the download, seeding time;
      peers arrive over time; fast and slow peers; sequential or random piece selection; unchoke slots; end game`,
    metrics: `fairness among peers; load on the seed; completion time`,
  },
  'models/parts/remote/README': {
    'part-a-network-between-a-caller-and-a-service': `add latency between two components`,
  },
  index: {
    'all-pages': `table of contents, all pages of the manual; I am new, what should I read first;
      where is the API reference`,
  },
}
