/**
 * `import` and `calibrate` are declared in the files of their names. `import-report.ts` and `calibrate-study.ts` do their
 * work, and are imported when the command is called.
 * @module
 */
import type { Command } from '../../../cli/options/command.ts'
import type { ImportOptions } from './import-report.ts'

export function addImport(program: Command): void {
  program
    .command('import')
    .argument('<traces...>', 'files or folders of traces: OTLP, Jaeger or Zipkin JSON, or a table of spans')
    .description('build a study of your services from their traces, and measure how closely it matches them')
    .option('--cpu <file...>', 'CPU usage of the pods while they were traced: JSON of Prometheus, or CSV')
    .option('--cpu-unit <unit>', 'unit of the CPU usage, if the file does not state it: cores, m, or % of a core')
    .option(
      '--manifests <path...>',
      'manifests of Kubernetes and Istio: copies, limits, autoscalers, time-outs and retries',
    )
    .option(
      '--join <service=workload...>',
      'match a service to its Kubernetes workload: api=shop/api-web, api=api:php-fpm (with a container), or api=none',
    )
    .option(
      '--sampling <share>',
      'fraction of the requests that were traced, such as 10% (default: as stated in the traces, or all)',
    )
    .option('--rate <rate>', 'in place of --sampling: the true rate of all requests, such as 200/s')
    .option('--out <file>', 'the study to write', 'imported.yaml')
    .takes('force')
    .option('--no-chart', 'draw no chart of the errors')
    .takes('json')
    .examples([
      ['meanwhile import traces.json --out shop.yaml', 'calls and latencies, without capacity'],
      ['meanwhile import traces.json --cpu pods.csv --manifests k8s/', 'a study for capacity plans'],
    ])
    .addHelpText(
      'after',
      'Exit code 2 if the model does not fit, or if that is undecided; the study is still written.\n',
    )
    .action(async (traces: string[], options: ImportOptions) => {
      await (await import('./import-report.ts')).importAndReport(traces, options)
    })
}
