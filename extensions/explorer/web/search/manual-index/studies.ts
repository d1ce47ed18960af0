import type { Entries } from './entries.ts'

/** Study files, their workloads and their runs. */
export const studies: Entries = {
  'studies/studies': {
    'study-files': `format of the YAML configuration file; define an experiment; keep a parameter constant or fixed;
      example of a study file; nested loops over parameters, Cartesian product; run a batch of experiments;
      save my settings in a config file; hold the other parameters at their defaults`,
    values: `which units can I write; time in milliseconds, seconds or minutes; default unit of a bare number;
      write bytes, megabytes or Mbps; infinite or unlimited value, no limit; ambiguous unit error; percent or fraction;
      kB or KiB; rate per second or per minute; number is refused without a unit`,
    levels: `range of values with a step size; sweep from 1 to 100; logarithmic or geometric spacing, powers of two;
      linspace, logspace; list of values to try; sweep a categorical or string option; try 1, 2, 4 and 8;
      from a start to an end value in increments; evenly spaced values; doubling;
      sweep over a list of distributions, policies or algorithms; sweep a boolean, on and off;
      sweep the arrival rate or the load over a range; range syntax; every second value; only certain numbers;
      descending or custom order of values`,
    'vary-two-parameters-together': `zip two lists, paired values;
      change parameters in lockstep, not the cross product;
      vary the load and the number of servers together, at the same time`,
    'skip-or-add-combinations': `exclude or leave out invalid combinations from the grid; add one extra point;
      do not run one particular case`,
    run: `set the simulation time, duration or length of a run; simulate longer or shorter, for one hour;
      stop time, end time; set the number of replications, repetitions or trials;
      change the confidence level to 99 or 90 percent; quick test with short runs; wall-clock time budget;
      run for 24 simulated hours or a day; repeat each experiment 30 times and average;
      shorter runs for a smoke test, rough first look; stop after a given time; set the warm-up time;
      get 99 % or 90 % confidence intervals; number of iterations, samples or experiments for each point`,
    'random-seed': `fix or change the seed of the random number generator; reproducible, deterministic runs;
      run with different seeds; get the same numbers twice; get different random numbers; default seed;
      seed of each replication`,
    percentiles: `report the median, p50, p90, p95, p99.9 or p999; another percentile or quantile of the latency;
      tail latency, 95th or 99th percentile; quartiles`,
    'a-sweep-in-one-line': `sweep from the command line without a YAML file; vary two or several parameters at once;
      grid search; sweep three or more parameters; two-dimensional sweep; turn a command into a study file;
      add a factor to an existing study; change the values of a bundled study`,
    'overriding-the-study': `set or change a parameter on the command line; override a value without editing the file;
      write the results to another folder; name or rename the output folder; keep the results of two runs apart;
      change the defaults of a model; change the number of servers, threads or clients for one run`,
    plan: `how long will my sweep take; estimate the running time in advance; dry run, preview;
      how many runs will be made; list the combinations before starting; count the experiments; cost of a sweep`,
    lint: `validate or check my study file before running; suppress, silence or ignore a warning;
      common methodology mistakes; hide, disable or turn off warnings; find mistakes in my YAML;
      would a reviewer object`,
    expressions: `one parameter depends on another; compute a parameter from a formula;
      keep a ratio or the utilisation constant; constraint or condition on combinations;
      arithmetic and functions in YAML; set a parameter to twice, half or a multiple of another;
      scale the load with the number of servers; only combinations where one value is greater than another;
      variables and constants in a study; dependent, linked parameters;
      keep the total capacity or work fixed while varying the count`,
    'factors-of-your-own': `sweep the utilisation or offered load rho in place of the arrival rate; custom variable;
      load on the x axis; plot against the utilisation`,
    'metrics-of-your-own': `custom, derived or computed metric; ratio of two metrics;
      add a calculated column such as cost or efficiency; maximum or worst case over the runs;
      compute throughput per core, per node or per dollar; formula over the outputs; post-process a metric;
      median across replications; convert a metric`,
    'metrics-by-class-or-size': `latency per request type or class; break down a metric by job size`,
    designs: `too many combinations; random sampling of the parameter space, Monte Carlo; Latin hypercube, Sobol;
      full or fractional factorial, design of experiments; one factor at a time;
      read the parameter combinations from a CSV file; random search; sample a large parameter space with fewer runs;
      my own list of configurations`,
    'sensitivity-analysis': `which parameter matters most, has the biggest effect or influence;
      main effects and interactions, ANOVA; screening, importance of factors`,
    'a-value-takes-effect': `my parameter has no effect, is ignored; the results do not change when I vary it;
      all levels give identical results`,
    'names-that-the-main-models-share': `switch between open-loop and closed-loop load; think time`,
    'studies-in-typescript': `define a sweep in code, with loops; generate a study programmatically`,
    keys: `all keys or fields of a study file, YAML reference; choose which metrics to record;
      title and description of a study; exclude metrics from the CSV, keep fewer columns;
      what can I write in the YAML file; copy a bundled study`,
    'autocompletion-and-watch-mode': `rerun automatically when I save the file; live reload;
      JSON schema, editor or IDE support, VS Code IntelliSense`,
  },
  'studies/methodology': {
    'statistical-methods': `statistical methodology, output analysis`,
    'confidence-intervals': `what does ± or plus minus mean; how are the error bars computed;
      are error bars standard deviation or standard error; margin of error, uncertainty; standard error of the mean;
      are results averaged over the runs; 95 % CI; why is there no interval with one replication`,
    'percentiles-and-tail-latency': `how are percentiles computed or aggregated across runs;
      how many samples does p99 need; why is my p99.9 missing; p99 is noisy or unstable; averaging percentiles`,
    'simultaneous-intervals': `Bonferroni correction, multiple comparisons`,
    states: `what does rough, overloaded, invalid or measured mean; is this estimate reliable`,
    'how-many-replications': `how many runs, repetitions, seeds or samples do I need; sample size;
      error bars or intervals are too wide; results are noisy; more precise results;
      run until a target precision, until converged; stopping rule; add more replications to a finished sweep;
      run for ten minutes or overnight; are ten runs enough; my error bars are huge; reduce the noise or variance;
      smoother curve, the curve is jagged; tighter confidence interval; how often should I repeat an experiment;
      increase the number of iterations`,
    'how-long-a-run-is': `how long should I simulate; choose the run length or horizon; is the run long enough;
      default simulation length; why do runs have different lengths`,
    'warm-up': `discard or ignore the initial transient; burn-in, ramp-up period; initialisation bias;
      exclude the first seconds from the statistics; throw away, skip or cut off the beginning of a run;
      start-up phase; measure only the steady state`,
    'whether-runs-have-settled': `not in steady state; has the simulation converged or reached equilibrium;
      warning that runs are too short or have not settled; the metric drifts;
      the output says that the system is not in steady state; convergence, stationarity;
      results depend on the run length`,
    'rough-design-points': `why were my runs lengthened or given extra replications`,
    'terminating-simulations': `transient analysis, no steady state; finite horizon; start from an empty system;
      measure only the first minute; cold start`,
    scenarios: `which period is measured around a spike or an outage`,
    'what-a-run-measures': `which requests count in the metrics; measurement window`,
    'comparing-levels': `is the difference statistically significant;
      p-value, t-test, hypothesis test between two configurations; is A really better than B;
      is my improvement significant or just noise; overlapping confidence intervals; paired comparison, effect size;
      by how much do two settings differ`,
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
      which setting minimises latency or maximises throughput; pick the winner, ranking and selection;
      automatic parameter search or optimisation, optimiser; best time-out, pool size or policy; sweet spot`,
  },
  'studies/running-at-scale': {
    'running-at-scale': `does parallelism change the results`,
    'saved-runs': `force a rerun from scratch; clear the cache, delete old results;
      add more values without rerunning everything; why is everything run again; are results cached or reused;
      free disk space; rerun only what changed, incremental; reuse runs from another folder;
      extend a sweep with new points; stale results after editing the model; clean up, start over; run id;
      the results folder is too large`,
    'crashes-and-resuming': `resume or continue an interrupted sweep; checkpoint;
      my laptop rebooted or lost power halfway; disk full;
      I closed the terminal, lost the SSH connection or killed the process in the middle of a sweep;
      restart where it left off; do I lose my results`,
    'progress-and-interruption': `stop, cancel, abort or pause a sweep; Ctrl-C; progress bar, remaining time, ETA;
      time limit or time-out for each run; how far along is my sweep; monitor a running sweep;
      kill runs that take too long`,
    memory: `out of memory, heap limit, OOM; raise or limit the RAM; how much memory is needed;
      it eats all my RAM, swapping; the process was killed`,
    'where-runs-execute': `use fewer CPU cores; number of parallel workers, jobs or processes;
      run in parallel on all cores, multicore; the sweep hogs my laptop; run sequentially, single-threaded;
      distribute over several machines; limit the threads or CPUs that it takes on my machine;
      CPU usage is 100 percent; parallelise; run on a bigger server; does it use a GPU`,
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
      requests per second change over time; sudden flash of traffic, DDoS, sale; increase the load gradually from zero;
      double the load halfway through the run; periodic, on-off load; arrival process or pattern; day and night`,
    'classes-of-requests': `mix of short and long requests; several request or job types; bimodal workload;
      a few expensive requests among cheap ones`,
    visits: `user sessions of several requests; partly open workload`,
    data: `use my own measured data as input; service times from a CSV file; empirical distribution`,
    'replaying-requests': `replay a production trace or access log; trace-driven simulation; real arrival timestamps;
      feed in real traffic; use recorded requests as the workload`,
    'missing-values': `my input file has empty cells, NaN or gaps`,
    'file-formats': `format of input CSV files; delimiter, header, timestamp format; SWF workload`,
    'load-profiles-from-grafana-and-prometheus': `request rate from monitoring, CloudWatch or a dashboard export`,
  },
  'studies/distributions': {
    distributions: `which probability distributions are supported;
      exponential, normal, Gaussian, uniform, lognormal, Weibull, gamma or Zipf distribution;
      heavy-tailed, Pareto service times; constant or deterministic service time; change the service time distribution;
      variability, coefficient of variation; random or fixed processing time; make the service time vary;
      mean and standard deviation of an input; bimodal or mixture distribution; long tail; syntax of distributions`,
    'fitting-distributions': `fit a distribution to my data or measurements; which distribution matches my samples;
      goodness of fit, Q-Q plot`,
  },
  'studies/policies': {
    'try-your-own-algorithm': `plug in a custom algorithm, heuristic or strategy`,
    'the-decisions': `which algorithms can be replaced; built-in scheduling policies: FIFO, LIFO, SJF, SRPT, EDF;
      custom cache eviction, back-off or autoscaling policy; hooks, extension points;
      change the queue discipline or the scheduling order`,
    'parameters-state-and-metrics': `a policy that keeps state or has tunable parameters`,
    'admission-control': `load shedding, drop requests under overload; CoDel, active queue management`,
    'where-no-hook-is-enough': `modify, fork or extend a built-in model; copy the source of a model`,
  },
  'studies/own-network': {
    keys: `set the link latency, round-trip time, RTT or jitter; limit the bandwidth, upload and download speed;
      network settings; buffer size of a link; add a delay or ping time between nodes or peers; slow link;
      asymmetric links`,
    'packet-loss-and-message-loss': `lossy link; drop packets or messages at random`,
    'a-bandwidth-that-changes': `time-varying bandwidth; mobile or cellular link trace`,
    generators: `network topology: fat tree, dumbbell, star, ring, mesh; data centre network`,
    faults: `crash or kill a node during a run, at a given time;
      network partition, split brain; link failure; nodes fail at random;
      a node dies, goes down or goes offline and comes back; disconnect a node`,
    'which-hosts': `kill the leader; fail a random fraction of the nodes`,
    'what-happens-to-them': `nodes join and leave, churn; garbage collection pause; slow node`,
    levels: `packet-level or flow-level simulation; fidelity of the network`,
    connections: `TCP handshake, keep-alive, head-of-line blocking`,
    'the-congestion-window': `TCP congestion control, slow start; CUBIC, BBR`,
    routes: `routing, shortest path, ECMP`,
    metrics: `measure bytes sent, network traffic or link utilisation`,
  },
  'studies/network-files': {
    'files-of-latencies-and-topologies': `import my own topology or latency data`,
    'a-matrix': `latency matrix, measured ping times between regions; King data set; real Internet latencies`,
    'a-topology': `load a graph from GraphML, Topology Zoo or NetworkX`,
  },
  'studies/models': {
    models: `catalogue of all models; what can I simulate`,
    'queues-threads-and-servers': `simulate an M/M/1 queue; M/M/c, M/M/1/K, M/G/1; simple single-server queue;
      queueing theory, Erlang C, call centre; tandem queues, queueing network; simplest queue example;
      textbook queues, homework; priority or processor sharing queue; machine repair`,
    'calls-messages-and-the-web': `publish-subscribe, CDN, consistent hashing, web page model`,
    'clusters-batch-jobs-and-wide-area-services': `MapReduce, stragglers, work stealing, cluster scheduling model`,
    'naming-and-peer-to-peer-systems': `other DHTs: Kademlia, Pastry, CAN; gossip, epidemic, DNS model; P2P overlays`,
    'clocks-failures-replicas-and-transactions': `is there a Raft, Paxos or two-phase commit model;
      consensus, replication, clock synchronisation`,
    networks: `model of a link, a switch or a TCP transfer`,
    'virtual-machines-scheduling-and-control': `VM migration; lottery scheduling; feedback control`,
  },
}
