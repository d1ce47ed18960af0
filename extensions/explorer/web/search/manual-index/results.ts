import type { Entries } from './entries.ts'

/** Results, charts and papers. */
export const results: Entries = {
  results: {
    results: `where are the results saved or stored; output directory and files;
      what is in estimates.csv, summary.csv or runs.csv; difference between the CSV files;
      columns of the CSV, low and high; raw value of each replication; standard deviation or variance across runs;
      duplicate rows in the summary; which version and settings produced these results, provenance, manifest;
      what files does a sweep write; where did the output go; get the mean and its confidence bounds;
      values of each run separately; which commit or code made these results; metadata of an experiment;
      one row for each replication or for each design point; columns that end in _low, _high or _flags`,
    'numbers-in-tables': `units of the numbers in the CSV, seconds or milliseconds; more digits or decimals, rounding;
      what does a dash in the table mean; what does about mean; read the notation of the table; full precision;
      why is there no number; are the times in the CSV in ms; unit of the latencies;
      how many digits are printed`,
    'other-tools': `load the results into pandas, a dataframe or Python;
      plot with matplotlib, seaborn, R, ggplot, gnuplot or TikZ; open in Excel or a spreadsheet;
      export to CSV or Parquet; long, tidy format; empty cell or NaN in the results;
      read the results in MATLAB, Julia, NumPy, Origin or Google Sheets; convert to xlsx;
      make my own plots in another tool; data analysis; blank or missing values in the output CSV`,
    'scripts-and-json': `is there a Python API or binding; call it from Python or a bash script; JSON output;
      automate, parse the output; can I write models in Python; use from another language; subprocess, scripting`,
    sql: `query, filter or aggregate results across sweeps; DuckDB; select rows of the results;
      join or merge the CSV files of several sweeps; database`,
    'single-requests-and-observations': `raw per-request data; latency of each individual request; export all samples;
      request log; array or list of all latencies; timestamps of every request; dump raw measurements; maximum latency;
      variance or standard deviation of the response time`,
    'your-own-files': `will it overwrite my files; force overwriting; use in a Makefile`,
    formats: `schema and version of the result files`,
  },
  comparing: {
    'comparing-results': `compare two result folders or sweeps; diff results before and after a change;
      did the results change; IDENTICAL, EQUIVALENT, CHANGED; tolerance for a difference in the results;
      are two runs the same`,
    'git-revisions': `compare simulation results between two commits or branches`,
    'a-gate-for-pull-requests': `block a pull request that makes a metric worse`,
    'statistical-tests': `which significance test does compare use; equivalence test, Welch`,
    'claims-of-a-study': `assert that a metric stays below a threshold; pass or fail check, assertion, expectation;
      test my hypothesis automatically; check an SLO`,
  },
  sharing: {
    'sharing-and-reproducing-results': `send my experiment to a colleague, co-author or reviewer;
      artifact evaluation, reproducibility package; archive or zip the results; supplementary material, Zenodo;
      publish my code and data with the paper; make my experiment reproducible; share a model or study;
      move results to another computer`,
    'what-a-pack-contains': `does a pack leak secrets or private data`,
    reproducing: `reproduce or verify someone else's results; replicate published numbers`,
    'code-from-others': `is it safe to run a pack from someone else`,
  },
  'studies/papers': {
    'figures-and-tables-in-latex': `include a table or figure in LaTeX; which LaTeX packages are needed;
      label for a reference`,
    'bold-values-and-digits': `why is a value bold; highlight the best result; significant digits of a table`,
    'report-and-methods': `HTML report of the results; interactive charts;
      look at the results of a finished sweep again; write the methodology or experimental setup section;
      describe my simulation in a paper; table of parameters; text for the evaluation setup; what to report in a paper;
      summary page for my supervisor or team; list of settings for an appendix`,
    'a-paper-of-several-studies': `run several studies at once; manage all experiments of a paper`,
  },
  'studies/gallery': {
    'gallery-twenty-two-figures-from-papers': `example figures; reproduce a figure from a published paper`,
  },
  'studies/chart-data': {
    measurements: `overlay real measurements on the simulated curve;
      plot testbed or load test data beside the simulation`,
    'plot-a-distribution-in-r-or-pgfplots': `export the data of a CDF or histogram`,
  },
  'studies/charts': {
    charts: `plot, graph or visualise the results; add a chart to a study`,
    'plot-saved-results': `replot or redraw without rerunning the simulation; plot another metric afterwards;
      latency against throughput; choose what is on the x and y axis;
      regenerate or update the figures after editing the style; plot from an existing results folder; swap the axes;
      make a chart after the sweep`,
    'export-to-pdf-svg-png-or-csv': `save a plot as an image, PDF or vector graphic; image file formats;
      resolution, dpi; embedded fonts, no Type 3 fonts; figure for Word or PowerPoint; get the data behind a chart;
      where are the figures saved; high-resolution picture for a poster; camera-ready figure; where did my plots go;
      PNG output; choose the output format of figures`,
    'kinds-of-chart': `which chart types or plots are supported`,
    'line-chart': `line plot of a metric against a parameter; what is the dotted line;
      show the analytical curve with the simulation; curve with a confidence band; theoretical curve`,
    'bar-chart': `bar plot, column chart, grouped bars; compare categories or policies with bars and error bars`,
    'box-plot': `boxplot, box and whisker; spread across runs; box plot of the means of the runs`,
    'heat-map': `heatmap of two parameters; 2D colour plot; plot a two-dimensional sweep; matrix, colour map`,
    cdf: `cumulative distribution of the latency or response time; CDF of the waiting times, download times or hops;
      compare distributions of several settings`,
    'ccdf-tail-latency': `plot the tail; complementary CDF, survival function`,
    histogram: `frequency or density of the latencies;
      histogram of the waiting times, response times or download times`,
    tables: `results as a LaTeX or Markdown table; generate a table for my paper`,
    'time-series': `plot a metric over time; queue length, throughput or latency as a function of time;
      timeline of a failure and the recovery; see the transient, or how the system evolves during a run;
      throughput per second of simulated time; time on the x axis;
      chart of the latency or success rate during an outage, a crash or a spike`,
    maps: `draw or visualise the network topology`,
    distributions: `plot the whole latency distribution`,
    'series-and-panels': `several lines or curves in one plot, one for each value; group by, hue;
      subplots, facets, small multiples; two metrics in one chart; plot only a subset, filter;
      hide or show error bars and confidence bands; normalise to a baseline, speedup, relative values; stacked bars;
      sort or reorder bars and legend entries; hide the theory curve; number of histogram bins; file name of a chart;
      mean, p50 and p99 in the same graph; one curve per policy or configuration;
      improvement in percent relative to a baseline; leave out a curve or some points;
      error bars in place of the shaded area; remove the dotted line; separate panel for each value`,
    'axes-and-log-scale': `logarithmic axis, log-log or semilog plot; axis range or limits, xlim, ylim;
      start the y axis at zero; zoom in; tick marks and tick labels; change or rename the axis label, xlabel, ylabel;
      milliseconds in place of seconds on the axis; force a linear axis; the y axis should begin at 0;
      maximum or minimum of an axis; cut off outliers that squash the plot; axis title; percent on the axis;
      units on the axis; too many ticks; show a rate per minute, or bytes as MB, in the plot`,
    'size-and-fonts': `figure width and height in inches or cm, figsize; resize, aspect ratio;
      bigger or smaller font size, text is too small; font family, Times, Helvetica;
      single or double column of an IEEE, ACM, USENIX or Springer template; figure for slides or a presentation;
      black and white, greyscale, monochrome print; theme; make the plot or figure bigger, smaller, wider or taller;
      dimensions of the image; full page width; sans-serif font; labels are unreadable;
      readable without colour, hatching, patterns; number of panels in a row;
      larger axis labels, tick labels or legend text; match the font of my LaTeX document;
      figure that spans both columns`,
    'annotations-and-published-curves': `horizontal or vertical line, axhline; mark a threshold or SLO in the plot;
      shade a region; add a text note; overlay the data of another paper; advanced customisation with Vega-Lite;
      draw a reference line at a value such as 100 ms; target line; annotate or label a point;
      highlight a time interval; digitised points, external data in a plot`,
    'curves-and-legends': `move the legend, position or location; hide or remove the legend; legend covers the data;
      label the lines directly; colour-blind friendly palette; put the legend inside, outside or above the plot;
      default colours, accessibility`,
    styles: `change the colours of lines or bars; dashed or dotted line style; marker shapes, remove the markers;
      rename the legend entries or series; the same colours in all figures; highlight my method;
      make one line red, blue or black; nicer, readable display names for metrics and parameters;
      custom colour palette, hex colour; legend text; symbols of the points`,
    'several-charts-as-one-figure': `plots side by side; subfigures, multi-panel figure; combine charts in a grid;
      one shared legend for all subplots; panels (a) and (b); stack plots vertically`,
    'labels-and-captions': `add, change or remove the title of a chart; the title is not shown; edit the caption;
      heading above the plot; automatic caption text`,
    'symbols-in-labels': `Greek letters, maths or LaTeX in a label; subscript, superscript;
      Unicode characters appear as boxes; lambda, mu, rho or alpha in the legend or on an axis`,
    'marks-of-states': `why are some markers hollow or open; arrow or exclamation mark in the plot;
      hide the marks of doubtful values; empty circles`,
    'runs-that-disagree': `many thin lines in place of a band`,
    'missing-and-unbounded-values': `gap in the curve; points are missing from my plot`,
    frontiers: `Pareto front; trade-off between two metrics`,
    'scatter-plot': `points without lines; correlation of two metrics`,
    'ecdf-of-the-runs': `plot each replication; variation between runs`,
    'charts-of-variants': `plot several designs or models together`,
  },
  'regression-benchmark': {
    'comparing-with-a-revision': `benchmark my branch against a commit, tag or release;
      threshold or tolerance for a slowdown; the benchmark is inconclusive; benchmark comment on a pull request;
      benchmark my own model or study; compare the speed of two commits or versions; the benchmark takes too long;
      run the benchmarks on every pull request in GitHub Actions; false alarms; how is a slowdown judged;
      filter the benchmarks`,
    'counting-instructions-and-bytes': `noisy or flaky benchmark timings on shared CI runners; deterministic benchmark;
      detect a memory allocation regression; Valgrind, perf; make the benchmark stable, less noisy;
      timings vary on a busy laptop; detect small regressions`,
    'the-gate': `why does the performance gate fail in CI; gradual slowdowns; what does the gate check;
      performance check in continuous integration`,
    'update-the-baseline': `accept an intentional slowdown; reset the benchmark's baseline;
      the slowdown is expected, make CI pass; approve a regression`,
    'benchmarks-of-the-core': `events per second of the engine; run only one benchmark; list of microbenchmarks;
      save benchmark timings; memory use of the simulator; track performance over time; store a baseline;
      throughput of the simulator; what do the benchmarks measure`,
    'profile-a-slow-model': `CPU profile, flame graph; find the hot spot in my model; which function got slower;
      profiler`,
    'add-a-benchmark': `write a new benchmark or workload for the suite; add my own benchmark`,
  },
  explorer: {
    'the-explorer': `is there a GUI, graphical interface, web UI or dashboard; use it in the browser;
      play with parameters interactively, sliders; start the web app; search the documentation offline;
      keyboard shortcut; dark mode, light theme; open the UI; does it need the internet; interactive demo`,
    'settings-and-results': `reset the settings; compare two settings in the browser;
      change a parameter in the browser; value beyond the slider; why are the results greyed out;
      size limit in the browser`,
    'open-a-saved-study': `open, load or upload my YAML file in the browser; is my data uploaded`,
    sweeps: `run a sweep in the browser; download a chart from the web page`,
    'draw-a-system': `visual editor, drag and drop; draw my architecture diagram;
      connect, delete or rename components in the browser; undo`,
    'limit-the-queue-length': `queue limit in the editor`,
    'add-a-fault': `inject a failure in the editor`,
    'where-does-it-break': `find the breaking point in the browser`,
    'share-and-export': `share a link or URL of my simulation; host or publish the explorer as a static web site;
      download CSV results from the browser; export the settings of the explorer to the command line or a YAML file;
      send a colleague what I see; put it on my course page, GitHub Pages`,
    'the-run-of-a-system': `what do the dots and colours of the animation mean`,
    'watch-a-run': `animate or visualise a running simulation; step through events one by one; animation for teaching`,
    'the-ring-of-chord': `visualise a Chord lookup`,
    'your-own-model': `show my own model in the browser`,
    incidents: `make a lesson or exercise for students, teaching a class`,
    'save-your-drawing': `save my drawing or diagram as a file; get an earlier drawing back`,
  },
}
