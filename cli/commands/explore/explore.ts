import type { Command } from '../../options/command.ts'
import { positiveInteger } from '../../options/options.ts'
import { print } from '../../terminal/terminal.ts'
import type { RunOptions } from './find-shown.ts'

interface ExploreOptions extends RunOptions {
  readonly port?: string
  readonly open: boolean
}

export function addExplore(program: Command): void {
  program
    .command('explore')
    .argument(
      '[study]',
      'bundled study, study file, your own model, results folder, or link copied from the explorer (default: list all studies)',
    )
    .argument('[name=value...]', 'parameter values, as with --set', [])
    .description('open the explorer, a web page for running models and systems interactively')
    .takes('set', 'seed')
    .option('--replications <n>', 'number of independent replications', positiveInteger)
    .takes('warmUp', 'horizon')
    .option('--run <id>', 'show this run of the results folder (default: results); a prefix of its id is enough')
    .option('--port <n>', 'port to listen on, localhost only (default: any free port)')
    .option('--no-open', 'do not open the browser')
    .examples([
      ['meanwhile explore', 'browse all studies'],
      ['meanwhile explore queueing/mmc', 'change the load of a queue and watch the waiting time'],
      ['meanwhile explore my-system.yaml', 'explore your own system'],
      ['meanwhile explore models/shop/tills', 'explore your own model'],
      ['meanwhile explore my-system.yaml --set clients.rate=80/s', 'watch what meanwhile run simulates'],
      ['meanwhile explore results/my-system --run 3f9a12', 'watch one row of runs.csv'],
      ["meanwhile explore 'http://127.0.0.1:8080/#study=...'", 'open a shared link'],
    ])
    .action(explore)
}

async function explore(given: string | undefined, settings: readonly string[], options: ExploreOptions): Promise<void> {
  const { port, open } = options
  const { findShown } = await import('./find-shown.ts')
  const { servePage } = await import('./serve-page.ts')
  const { openBrowser } = await import('./open-browser.ts')
  const { place, program, withCode } = await findShown(given, { ...options, set: [...settings, ...options.set] })
  const { runForPage } = await import('./run-for-page.ts')
  const workers = withCode && new Map(['/node/worker', '/node/watch'].map((path) => [path, runForPage(withCode)]))
  const served = `${await servePage(port, program, workers)}${place}`
  print(`${served}\nPress ^C to stop the server.`)
  if (open) openBrowser(served)
}
