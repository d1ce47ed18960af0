import type { Entries } from './entries.ts'

/** The README, the guide, the commands and troubleshooting. */
export const firstSteps: Entries = {
  README: {
    meanwhile: `what is Meanwhile, what is this tool for; overview, introduction;
      install the simulator, installation, setup; get started, quick start, first steps for a beginner;
      hello world, first example; which Node.js version is required; requirements, prerequisites; demo, tour;
      get it running on my machine; download and build; what do I need to install; the one-minute example;
      set up the tool on Ubuntu or another Linux`,
    'the-five-models': `which main models are included; built-in models`,
    'sweep-parameters': `run a parameter sweep; try different values of a parameter;
      vary the number of threads, clients or servers`,
    'put-a-figure-in-a-paper': `publication-quality figure for a paper or thesis`,
    limits: `supported operating systems and platforms: Linux, Windows, Mac; limitations, what it cannot do;
      is it on npm; are results deterministic, the same on another computer;
      does a single run use several cores, multithreaded`,
    speed: `how fast is the simulator; is it faster than SimPy; performance compared with other simulators;
      compare with ns-3, OMNeT++, SimGrid or other tools; why use this in place of SimPy`,
    cite: `citation, BibTeX entry; reference this software in my paper; licence, license;
      is it free, open source, commercial use; may I use it in a company`,
    'benchmark-the-core-against-regressions': `run the benchmarks; performance test of the simulator`,
  },
  'guide/1-run-a-study': {
    '1-run-a-study': `tutorial, walkthrough; where do I start, getting started`,
    'list-a-models-parameters': `which parameters does a model have; show the default values of parameters;
      which metrics or outputs are available; what can I vary or measure; inputs, settings and knobs of a model;
      name of a parameter or metric; what does a metric such as p99Latency or meanWait stand for; describe a model;
      see the current settings`,
    'sweep-a-parameter': `write my first study; run an experiment from a YAML file;
      latency against the number of threads`,
    'read-the-results': `interpret the output table; what does the shaded band around the curve show;
      what is a design point, a replication`,
    'rough-and-overloaded-rows': `why does the table say about; the latency is missing or a dash;
      what does overloaded or rough mean; row has no confidence interval; the queue grows for ever, unstable system;
      latency is infinite, explodes or keeps growing; throughput is lower than the arrival rate;
      arrival rate exceeds the service rate; no result at high load; saturated server`,
    'next-sweeps': `add a second parameter to the sweep; default number of replications`,
  },
  'guide/2-make-the-figure': {
    '2-make-the-figure': `make a figure for a paper; plot my results`,
    'include-it-in-latex': `insert the figure into LaTeX or Overleaf; includegraphics;
      the figure is scaled or blurry in my paper`,
    'restyle-a-chart': `hide or remove the grid, gridlines; thicker or thinner lines, line width;
      customise the look of a plot; restyle without rerunning; change the chart type;
      second or secondary y axis, twinx, two y axes; violin, pie, contour or 3D plot; rotate the tick labels;
      convert to EPS, JPEG or TIFF; edit the figure by hand in Inkscape or Illustrator`,
    'join-studies-as-a-paper': `combine the results of several sweeps or experiments in one figure;
      regenerate all figures of my paper with one command`,
  },
  'guide/3-guard-against-regressions': {
    'guard-the-speed-of-the-core': `did my change slow down the simulator; detect a performance regression;
      benchmark the engine against main; fail the CI build on a slowdown; is my optimisation faster;
      time the simulator before and after my patch; benchmark uncommitted changes; read the benchmark's output;
      exit code of the benchmark; time my own study`,
    'guard-your-results': `regression test of simulation results; check that a refactoring did not change the results;
      fail CI if the simulated latency gets worse; golden output or snapshot test;
      make sure the numbers stay the same after a code change; CI fails because the results changed`,
  },
  'guide/4-compare-designs': {
    '4-compare-designs': `compare two architectures, alternatives or configurations; A/B comparison, what-if analysis;
      one fast server against several slow servers; compare two different models in one chart;
      with and without a cache or a feature; ablation; baseline against my proposal; scale up or scale out`,
  },
  'guide/5-plug-in-a-policy': {
    '5-plug-in-a-policy': `write my own scheduler or scheduling algorithm; custom load balancing algorithm;
      evaluate my new algorithm against a baseline; shortest job first; plugin; custom queue discipline;
      implement the algorithm of a paper; compare scheduling policies`,
  },
  'guide/6-choose-a-network': {
    '6-choose-a-network': `add network delay, bandwidth and packet loss; UDP or TCP;
      wide area network, WAN, latencies between cities or data centres; compare Chord with Kademlia`,
  },
  'guide/7-write-a-model': {
    '7-write-a-model': `write my own model; create a custom simulation from scratch; build a new model;
      record a custom statistic or counter; sleep, wait or delay in a process; draw a random number in my model;
      measure the queue length, waiting time or utilisation in my own model;
      collect statistics: mean, count, time average; pass an argument to my model; minimal model skeleton;
      wait with a time-out; simulate a bank, shop, factory or hospital; pick a random item, shuffle`,
    'mistakes-that-are-found': `is my model correct; verify my own model; find bugs in a model; forgot yield`,
  },
  'guide/8-write-a-protocol': {
    '8-write-a-protocol': `implement my own distributed algorithm or protocol; send messages between nodes;
      simulate consensus, gossip or leader election; periodic timer, heartbeat; broadcast to all nodes;
      request and reply between nodes; set a timer on a node; print or log from a node`,
    invariants: `assert a safety property; check that there is only one leader`,
  },
  'guide/9-write-a-part': {
    '9-write-a-part': `custom component or building block of a system; new kind of part`,
  },
  commands: {
    'which-command-answers-which-question': `list all commands; CLI reference, command line help, usage; cheat sheet;
      which version of Meanwhile is installed; print the version number; options of a command, man page`,
    'models-and-studies': `list the available models; run a single simulation, just one run without a sweep;
      simulate one configuration once; create a study from a template; search for a model;
      difference between the commands run and sweep; quickly try one setting; run a bundled example`,
    trust: `validate a model against theory; replay or rerun one particular run; repeat a single row`,
    'what-run-and-sweep-print': `show more metrics or columns in the terminal;
      the printed table is truncated, rows are missing; print all metrics; print only one metric; console output;
      print, show or view the table of a finished sweep again; summary of saved results in the terminal;
      the table is cut off; a metric is not shown; too much output`,
    options: `tab completion for bash, zsh or fish; command line flags and arguments; machine-readable output;
      choose the output directory; redirect or pipe the output to a file; print CSV to stdout`,
    'exit-codes': `exit status, return code of a command; what does exit code 1, 2, 3 or 4 mean`,
    'environment-variables': `turn off coloured terminal output; verbose or debug output, stack trace; env vars`,
    results: `what can I do with saved results; post-processing; the sweep has finished, what next`,
  },
  troubleshooting: {
    troubleshooting: `command not found; common errors and problems, FAQ; unknown parameter error;
      YAML syntax error, comma in a value; npm install fails; Stalled: nothing left to happen;
      results folder holds another study; refuses to overwrite; it does not work; error message, something went wrong;
      misspelt parameter name, typo; cannot parse my YAML; deadlock in my model; output folder already exists;
      permission or npx problem; a process waits for ever, forever`,
    'a-run-crashes-or-hangs': `the simulation is stuck, frozen or never ends; infinite loop; some runs failed;
      my model throws an exception; where are the errors of failed runs; which runs failed and why; retry failed runs;
      nothing happens, no output`,
    'a-sweep-or-a-simulation-is-slow': `my sweep takes too long; make the simulation faster, speed up;
      reduce the running time; why is one point so slow; high load takes for ever`,
    'results-differ-each-time': `different numbers on every run;
      not deterministic, not reproducible with the same seed`,
    'the-explorer-on-a-remote-machine': `change the port of the web interface;
      use the GUI over SSH on a headless server; port already in use; do not open the browser;
      the explorer does not start or open; access from another computer; localhost`,
    'windows-and-macos': `does it run on Windows or a Mac; operating system; PowerShell quoting;
      Linux, Ubuntu, macOS support`,
  },
  limits: {
    limits: `how big can a simulation be; maximum size, scalability; how large a system or network can it simulate;
      a million nodes, clients or peers; value is too large`,
    parameters: `maximum number of clients, nodes or servers; allowed range of a parameter`,
    'studies-and-options': `maximum number of runs, design points or replications`,
    files: `maximum size of an input file`,
  },
  glossary: {
    glossary: `terminology, definitions of terms, vocabulary`,
    'times-and-rates': `difference between latency, response time, waiting time and sojourn time;
      definition of utilisation or throughput; does latency include queueing`,
    'terms-with-a-specific-meaning-here': `what is a station, a part, a job, a box, a preset or a closed form;
      difference between copies, servers and replicas; difference between a model and a system; what does work mean;
      what is a policy, a law or a claim`,
    'studies-and-statistics': `what is a design point, a factor, a level or a replication; what is the horizon;
      what is goodput; difference between a study, a sweep and a run; what does censored mean`,
    'the-engine': `what is a process, a resource, a stream or a lease; reneging, baulking`,
  },
  CHANGELOG: {
    changelog: `what is new; release notes, version history`,
    'upgrading-from-200': `upgrade or migrate from version 2 to version 3; update to the latest release;
      breaking changes; my old study no longer works; what changed in this version; renamed or removed options`,
  },
  'earlier-results': {
    'results-of-earlier-releases': `open old results with a new version; backward compatibility`,
  },
  CONTRIBUTING: {
    contributing: `report a bug, file an issue; request a feature; get support; ask for help, contact the maintainers`,
    'from-a-clone-to-a-merged-model': `contribute a model; build from source; submit a pull request`,
    'which-tests': `run the unit tests, test suite`,
  },
  architecture: {
    architecture: `how is the source code organised; internals, structure of the repository`,
  },
  'examples/README': {
    examples: `example programs, sample code`,
  },
  accuracy: {
    accuracy: `how accurate or realistic is the simulation; can I trust the results; validated against real systems;
      how close to reality or production; how do I know that the simulator is correct; how are the models validated`,
  },
}
