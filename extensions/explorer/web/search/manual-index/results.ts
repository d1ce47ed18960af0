import type { Entries } from './entries.ts'

/** Results, charts and papers. */
export const results: Entries = {
  results: {
    results: `where are the results saved or stored; output directory and files;
      what is in estimates.csv, summary.csv or runs.csv; difference between the CSV files;
      columns of the CSV, low and high; raw value of each replication; standard deviation or variance across runs;
      duplicate rows in the summary; which version and settings produced these results, provenance, manifest`,
    'numbers-in-tables': `units of the numbers in the CSV, seconds or milliseconds; more digits or decimals, rounding;
      what does a dash in the table mean; what does about mean`,
    'other-tools': `load the results into pandas, a dataframe or Python;
      plot with matplotlib, seaborn, R, ggplot, gnuplot or TikZ; open in Excel or a spreadsheet;
      export to CSV or Parquet; long, tidy format; empty cell or NaN in the results`,
    'scripts-and-json': `is there a Python API or binding; call it from Python or a bash script; JSON output;
      automate, parse the output`,
    sql: `query, filter or aggregate results across sweeps; DuckDB`,
    'single-requests-and-observations': `raw per-request data; latency of each individual request; export all samples;
      request log`,
    'your-own-files': `will it overwrite my files; force overwriting; use in a Makefile`,
    formats: `schema and version of the result files`,
  },
  comparing: {
    'comparing-results': `compare two result folders or sweeps; diff results before and after a change;
      did the results change; IDENTICAL, EQUIVALENT, CHANGED`,
    'git-revisions': `compare simulation results between two commits or branches`,
    'a-gate-for-pull-requests': `block a pull request that makes a metric worse`,
    'statistical-tests': `which significance test does compare use; equivalence test, Welch`,
    'claims-of-a-study': `assert that a metric stays below a threshold; pass or fail check, assertion, expectation;
      test my hypothesis automatically; check an SLO`,
  },
  sharing: {
    'sharing-and-reproducing-results': `send my experiment to a colleague, co-author or reviewer;
      artifact evaluation, reproducibility package; archive or zip the results; supplementary material, Zenodo`,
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
      describe my simulation in a paper; table of parameters`,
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
      latency against throughput; choose what is on the x and y axis`,
    'export-to-pdf-svg-png-or-csv': `save a plot as an image, PDF or vector graphic; image file formats;
      resolution, dpi; embedded fonts, no Type 3 fonts; figure for Word or PowerPoint; get the data behind a chart;
      where are the figures saved`,
    'kinds-of-chart': `which chart types or plots are supported`,
    'line-chart': `line plot of a metric against a parameter; what is the dotted line;
      show the analytical curve with the simulation`,
    'bar-chart': `bar plot, column chart, grouped bars`,
    'box-plot': `boxplot, box and whisker; spread across runs`,
    'heat-map': `heatmap of two parameters; 2D colour plot, surface`,
    cdf: `cumulative distribution of the latency or response time`,
    'ccdf-tail-latency': `plot the tail; complementary CDF, survival function`,
    histogram: `frequency or density of the latencies`,
    tables: `results as a LaTeX or Markdown table; generate a table for my paper`,
    'time-series': `plot a metric over time; queue length, throughput or latency as a function of time;
      timeline of a failure and the recovery`,
    maps: `draw or visualise the network topology`,
    distributions: `plot the whole latency distribution`,
    'series-and-panels': `several lines or curves in one plot, one for each value; group by, hue;
      subplots, facets, small multiples; two metrics in one chart; plot only a subset, filter;
      hide or show error bars and confidence bands; normalise to a baseline, speedup, relative values; stacked bars;
      sort or reorder bars and legend entries; hide the theory curve; number of histogram bins; file name of a chart`,
    'axes-and-log-scale': `logarithmic axis, log-log or semilog plot; axis range or limits, xlim, ylim;
      start the y axis at zero; zoom in; tick marks and tick labels; change or rename the axis label, xlabel, ylabel;
      milliseconds in place of seconds on the axis; force a linear axis`,
    'size-and-fonts': `figure width and height in inches or cm, figsize; resize, aspect ratio;
      bigger or smaller font size, text is too small; font family, Times, Helvetica;
      single or double column of an IEEE, ACM, USENIX or Springer template; figure for slides or a presentation;
      black and white, greyscale, monochrome print; theme`,
    'annotations-and-published-curves': `horizontal or vertical line, axhline; mark a threshold or SLO in the plot;
      shade a region; add a text note; overlay the data of another paper; advanced customisation with Vega-Lite`,
    'curves-and-legends': `move the legend, position or location; hide or remove the legend; legend covers the data;
      label the lines directly; colour-blind friendly palette`,
    styles: `change the colours of lines or bars; dashed or dotted line style; marker shapes, remove the markers;
      rename the legend entries or series; the same colours in all figures; highlight my method`,
    'several-charts-as-one-figure': `plots side by side; subfigures, multi-panel figure; combine charts in a grid`,
    'labels-and-captions': `add, change or remove the title of a chart; the title is not shown; edit the caption`,
    'symbols-in-labels': `Greek letters, maths or LaTeX in a label; subscript, superscript;
      Unicode characters appear as boxes`,
    'marks-of-states': `why are some markers hollow or open; arrow or exclamation mark in the plot`,
    'runs-that-disagree': `many thin lines in place of a band`,
    'missing-and-unbounded-values': `gap in the curve; points are missing from my plot`,
    frontiers: `Pareto front; trade-off between two metrics`,
  },
  'regression-benchmark': {
    'comparing-with-a-revision': `benchmark my branch against a commit, tag or release;
      threshold or tolerance for a slowdown; the benchmark is inconclusive; benchmark comment on a pull request;
      benchmark my own model or study`,
    'counting-instructions-and-bytes': `noisy or flaky benchmark timings on shared CI runners; deterministic benchmark;
      detect a memory allocation regression; Valgrind, perf`,
    'the-gate': `why does the performance gate fail in CI; gradual slowdowns`,
    'update-the-baseline': `accept an intentional slowdown; reset the benchmark's baseline`,
    'benchmarks-of-the-core': `events per second of the engine; run only one benchmark; list of microbenchmarks;
      save benchmark timings; memory use of the simulator`,
    'profile-a-slow-model': `CPU profile, flame graph; find the hot spot in my model`,
    'add-a-benchmark': `write a new benchmark or workload for the suite`,
  },
  explorer: {
    'the-explorer': `is there a GUI, graphical interface, web UI or dashboard; use it in the browser;
      play with parameters interactively, sliders; start the web app; search the documentation offline;
      keyboard shortcut`,
    'settings-and-results': `reset the settings; compare two settings in the browser`,
    'open-a-saved-study': `open, load or upload my YAML file in the browser; is my data uploaded`,
    sweeps: `run a sweep in the browser; download a chart from the web page`,
    'draw-a-system': `visual editor, drag and drop; draw my architecture diagram;
      connect, delete or rename components in the browser; undo`,
    'limit-the-queue-length': `queue limit in the editor`,
    'add-a-fault': `inject a failure in the editor`,
    'where-does-it-break': `find the breaking point in the browser`,
    'share-and-export': `share a link or URL of my simulation; host or publish the explorer as a static web site;
      download CSV results from the browser`,
    'the-run-of-a-system': `what do the dots and colours of the animation mean`,
    'watch-a-run': `animate or visualise a running simulation; step through events one by one; animation for teaching`,
    'the-ring-of-chord': `visualise a Chord lookup`,
    'your-own-model': `show my own model in the browser`,
    incidents: `make a lesson or exercise for students, teaching a class`,
  },
}
