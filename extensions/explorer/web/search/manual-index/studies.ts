import type { Entries } from './entries.ts'

/** Study files, their workloads and their runs. */
export const studies: Entries = {
  'studies/studies': {
    'study-files': `format of the YAML configuration file; define an experiment; keep a parameter constant or fixed;
      example of a study file`,
    values: `which units can I write; time in milliseconds, seconds or minutes; default unit of a bare number;
      write bytes, megabytes or Mbps; infinite or unlimited value, no limit; ambiguous unit error`,
    levels: `range of values with a step size; sweep from 1 to 100; logarithmic or geometric spacing, powers of two;
      linspace, logspace; list of values to try; sweep a categorical or string option`,
    'vary-two-parameters-together': `zip two lists, paired values;
      change parameters in lockstep, not the cross product`,
    'skip-or-add-combinations': `exclude or leave out invalid combinations from the grid; add one extra point`,
    run: `set the simulation time, duration or length of a run; simulate longer or shorter, for one hour;
      stop time, end time; set the number of replications, repetitions or trials;
      change the confidence level to 99 or 90 percent; quick test with short runs; wall-clock time budget`,
    'random-seed': `fix or change the seed of the random number generator; reproducible, deterministic runs;
      run with different seeds`,
    percentiles: `report the median, p50, p90, p95, p99.9 or p999; another percentile or quantile of the latency`,
    'a-sweep-in-one-line': `sweep from the command line without a YAML file; vary two or several parameters at once;
      grid search`,
    'overriding-the-study': `set or change a parameter on the command line; override a value without editing the file;
      write the results to another folder`,
    plan: `how long will my sweep take; estimate the running time in advance; dry run, preview;
      how many runs will be made`,
    lint: `validate or check my study file before running; suppress, silence or ignore a warning;
      common methodology mistakes`,
    expressions: `one parameter depends on another; compute a parameter from a formula;
      keep a ratio or the utilisation constant; constraint or condition on combinations;
      arithmetic and functions in YAML`,
    'factors-of-your-own': `sweep the utilisation or offered load rho in place of the arrival rate; custom variable;
      load on the x axis`,
    'metrics-of-your-own': `custom, derived or computed metric; ratio of two metrics;
      add a calculated column such as cost or efficiency; maximum or worst case over the runs`,
    'metrics-by-class-or-size': `latency per request type or class; break down a metric by job size`,
    designs: `too many combinations; random sampling of the parameter space, Monte Carlo; Latin hypercube, Sobol;
      full or fractional factorial, design of experiments; one factor at a time;
      read the parameter combinations from a CSV file`,
    'sensitivity-analysis': `which parameter matters most, has the biggest effect or influence;
      main effects and interactions, ANOVA; screening, importance of factors`,
    'a-value-takes-effect': `my parameter has no effect, is ignored; the results do not change when I vary it;
      all levels give identical results`,
    'names-that-the-main-models-share': `switch between open-loop and closed-loop load; think time`,
    'studies-in-typescript': `define a sweep in code, with loops; generate a study programmatically`,
    keys: `all keys or fields of a study file, YAML reference; choose which metrics to record;
      title and description of a study`,
    'autocompletion-and-watch-mode': `rerun automatically when I save the file; live reload;
      JSON schema, editor or IDE support, VS Code IntelliSense`,
  },
  'studies/methodology': {
    'statistical-methods': `statistical methodology, output analysis`,
    'confidence-intervals': `what does ± or plus minus mean; how are the error bars computed;
      are error bars standard deviation or standard error; margin of error, uncertainty`,
    'percentiles-and-tail-latency': `how are percentiles computed or aggregated across runs;
      how many samples does p99 need; why is my p99.9 missing`,
    'simultaneous-intervals': `Bonferroni correction, multiple comparisons`,
    states: `what does rough, overloaded, invalid or measured mean; is this estimate reliable`,
    'how-many-replications': `how many runs, repetitions, seeds or samples do I need; sample size;
      error bars or intervals are too wide; results are noisy; more precise results;
      run until a target precision, until converged; stopping rule; add more replications to a finished sweep;
      run for ten minutes or overnight`,
    'how-long-a-run-is': `how long should I simulate; choose the run length or horizon; is the run long enough`,
    'warm-up': `discard or ignore the initial transient; burn-in, ramp-up period; initialisation bias;
      exclude the first seconds from the statistics`,
    'whether-runs-have-settled': `not in steady state; has the simulation converged or reached equilibrium;
      warning that runs are too short or have not settled; the metric drifts`,
    'rough-design-points': `why were my runs lengthened or given extra replications`,
    'terminating-simulations': `transient analysis, no steady state; finite horizon; start from an empty system`,
    scenarios: `which period is measured around a spike or an outage`,
    'what-a-run-measures': `which requests count in the metrics; measurement window`,
    'comparing-levels': `is the difference statistically significant;
      p-value, t-test, hypothesis test between two configurations; is A really better than B`,
    'variance-reduction': `control variates, antithetic variates; the same precision from fewer runs`,
    'one-long-run': `batch means; a single long run in place of replications`,
  },
  'studies/flags': {
    flags: `what does SHORT, CENSORED, UNSTABLE, FEWTAIL or FEW-EVENTS mean; flags column of the CSV;
      meaning of the warnings beside an estimate`,
    'open-requests': `requests still in flight or unfinished at the end of the run`,
    collapse: `congestion collapse, metastable failure`,
    'events-that-never-occurred': `zero failures observed; what does at most mean`,
    'operational-laws': `Little's law; sanity checks of a run`,
  },
  'studies/best': {
    'selecting-the-best-configuration': `find the optimal value of a parameter; optimise, tune;
      which setting minimises latency or maximises throughput; pick the winner, ranking and selection`,
  },
  'studies/running-at-scale': {
    'saved-runs': `force a rerun from scratch; clear the cache, delete old results;
      add more values without rerunning everything; why is everything run again; are results cached or reused;
      free disk space`,
    'crashes-and-resuming': `resume or continue an interrupted sweep; checkpoint;
      my laptop rebooted or lost power halfway; disk full`,
    'progress-and-interruption': `stop, cancel, abort or pause a sweep; Ctrl-C; progress bar, remaining time, ETA;
      time limit or time-out for each run`,
    memory: `out of memory, heap limit, OOM; raise or limit the RAM; how much memory is needed`,
    'where-runs-execute': `use fewer CPU cores; number of parallel workers, jobs or processes;
      run in parallel on all cores, multicore; the sweep hogs my laptop; run sequentially, single-threaded;
      distribute over several machines`,
    'a-fleet-of-workers-bullmq-on-redis': `distribute runs over several computers or cloud machines; remote workers`,
    slurm: `run on an HPC cluster or supercomputer; sbatch, job array`,
    'any-other-batch-system': `split a sweep into pieces; merge results from several machines; PBS, SGE, LSF, HTCondor`,
  },
  'studies/variants': {
    'several-designs-in-one-study': `several alternative configurations or models in one study`,
    'common-names': `the same metric has different names in two models`,
  },
  'studies/workloads': {
    load: `time-varying arrival rate; traffic spike, burst or surge; ramp up the load in stages;
      diurnal, daily traffic pattern; bursty, non-Poisson arrivals, MMPP; step change of the load;
      requests per second change over time`,
    'classes-of-requests': `mix of short and long requests; several request or job types; bimodal workload`,
    visits: `user sessions of several requests; partly open workload`,
    data: `use my own measured data as input; service times from a CSV file; empirical distribution`,
    'replaying-requests': `replay a production trace or access log; trace-driven simulation; real arrival timestamps`,
    'missing-values': `my input file has empty cells, NaN or gaps`,
    'file-formats': `format of input CSV files; delimiter, header, timestamp format; SWF workload`,
    'load-profiles-from-grafana-and-prometheus': `request rate from monitoring, CloudWatch or a dashboard export`,
  },
  'studies/distributions': {
    distributions: `which probability distributions are supported;
      exponential, normal, Gaussian, uniform, lognormal, Weibull, gamma or Zipf distribution;
      heavy-tailed, Pareto service times; constant or deterministic service time; change the service time distribution;
      variability, coefficient of variation`,
    'fitting-distributions': `fit a distribution to my data or measurements; which distribution matches my samples;
      goodness of fit, Q-Q plot`,
  },
  'studies/policies': {
    'try-your-own-algorithm': `plug in a custom algorithm, heuristic or strategy`,
    'the-decisions': `which algorithms can be replaced; built-in scheduling policies: FIFO, LIFO, SJF, SRPT, EDF;
      custom cache eviction, back-off or autoscaling policy; hooks, extension points`,
    'parameters-state-and-metrics': `a policy that keeps state or has tunable parameters`,
    'admission-control': `load shedding, drop requests under overload; CoDel, active queue management`,
    'where-no-hook-is-enough': `modify, fork or extend a built-in model; copy the source of a model`,
  },
  'studies/own-network': {
    keys: `set the link latency, round-trip time, RTT or jitter; limit the bandwidth, upload and download speed;
      network settings; buffer size of a link`,
    'packet-loss-and-message-loss': `lossy link; drop packets or messages at random`,
    'a-bandwidth-that-changes': `time-varying bandwidth; mobile or cellular link trace`,
    generators: `network topology: fat tree, dumbbell, star, ring, mesh; data centre network`,
    faults: `crash or kill a node during a run; network partition, split brain; link failure`,
    'which-hosts': `kill the leader; fail a random fraction of the nodes`,
    'what-happens-to-them': `nodes join and leave, churn; garbage collection pause; slow node`,
    levels: `packet-level or flow-level simulation; fidelity of the network`,
    connections: `TCP handshake, keep-alive, head-of-line blocking`,
    'the-congestion-window': `TCP congestion control, slow start; CUBIC, BBR, Reno`,
    routes: `routing, shortest path, ECMP`,
    metrics: `measure bytes sent, network traffic or link utilisation`,
  },
  'studies/network-files': {
    'files-of-latencies-and-topologies': `import my own topology or latency data`,
    'a-matrix': `latency matrix, measured ping times between regions; King data set`,
    'a-topology': `load a graph from GraphML, Topology Zoo or NetworkX`,
  },
  'studies/models': {
    models: `catalogue of all models; what can I simulate`,
    'queues-threads-and-servers': `simulate an M/M/1 queue; M/M/c, M/M/1/K, M/G/1; simple single-server queue;
      queueing theory, Erlang C, call centre; tandem queues, queueing network`,
    'calls-messages-and-the-web': `publish-subscribe, CDN, consistent hashing, web page model`,
    'clusters-batch-jobs-and-wide-area-services': `MapReduce, stragglers, work stealing, cluster scheduling model`,
    'naming-and-peer-to-peer-systems': `other DHTs: Kademlia, Pastry, CAN; gossip, epidemic, DNS model; P2P overlays`,
    'clocks-failures-replicas-and-transactions': `is there a Raft, Paxos or two-phase commit model;
      consensus, replication, clock synchronisation`,
  },
}
