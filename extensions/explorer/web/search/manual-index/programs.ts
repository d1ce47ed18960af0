import type { Entries } from './entries.ts'

/** The engine, protocols and the user's own code. */
export const programs: Entries = {
  'engine/your-own-project': {
    'getting-started': `create a new project; scaffold, init; keep my models in my own repository`,
    'other-ways-to-install': `npm install as a dependency or package; install from git or a tarball`,
    'checks-in-ci': `GitHub Actions workflow; run simulations in continuous integration`,
    'a-model': `use npm packages or read a data file in my model; plain JavaScript in place of TypeScript`,
    'run-a-typescript-program': `execute a .ts script; use the engine as a library`,
    'from-a-program-a-notebook-or-a-test': `run a simulation or sweep from code, programmatically;
      JavaScript or TypeScript API`,
    breakpoints: `debug my model; attach a debugger, VS Code`,
  },
  'engine/concepts': {
    concepts: `how does discrete-event simulation work; basic ideas`,
    event: `schedule an event or callback; simulated clock against real time; time unit`,
    run: `what is one run`,
  },
  'engine/coming-from-simpy': {
    'coming-from-simpy': `port or migrate a SimPy model; equivalent of env.timeout, env.process, env.run;
      current simulation time`,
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
    '1-ask-where-the-time-goes': `latency breakdown`,
    '2-look-at-the-messages': `sequence diagram of the messages`,
  },
  'engine/tracing': {
    'tracing-a-run': `event log or trace of a run; print every event; see what happens inside a simulation;
      Perfetto, Chrome trace`,
    messages: `log or capture all messages or packets, like pcap`,
  },
  'engine/in-a-browser': {
    'in-a-browser': `embed a simulation in my own web page`,
    'in-a-notebook': `Jupyter or Observable notebook`,
  },
  'engine/protocols': {
    protocols: `reference of nodes; Raft, Paxos or SWIM examples`,
    quorums: `wait for a majority of replies; Byzantine votes`,
    crashes: `persistent state that survives a restart`,
  },
  'engine/network': {
    'a-medium-that-stations-share': `wireless, radio, ALOHA, CSMA, collisions`,
    packets: `router queues, RED, drop-tail`,
  },
  'engine/random': {
    'random-numbers': `random streams; common random numbers; Math.random`,
    arrivals: `generate a Poisson process in code`,
    'custom-distributions': `define my own distribution`,
    independence: `which random number generator, PRNG`,
  },
  'engine/same-instant': {
    'simultaneous-events': `order of events at the same time; tie-breaking`,
    'when-a-run-ends': `run until a given time; when does the simulation stop`,
  },
  'engine/README': {
    events: `cancel a scheduled event`,
    processes: `spawn, join or cancel a process; coroutines`,
    'clocks-of-machines': `clock skew and drift; vector clocks`,
    resources: `shared resource with a capacity; mutex, lock`,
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
}
