/**
 * `meanwhile explore` serves the built explorer (web/) on 127.0.0.1, or exports it as static files.
 * `find-shown.ts` turns the argument into an address of the page. `serve-page.ts` serves the files that `page-files.ts`
 * lists, and the user's models, parts and policies that `own-files.ts` collects.
 * Runs execute in the browser, except those of a system with the user's code, which
 * `run-for-page.ts` executes in Node.
 * @module
 */
import { buildRoot, compiledRoot } from '../../../models/framework/package-root.ts'
import type { Command } from '../../../cli/options/command.ts'
import { exportFolder, runCount } from '../../../cli/options/options.ts'
import { print, warn } from '../../../cli/terminal/terminal.ts'
import type { RunOptions } from './find-shown.ts'

interface ExploreOptions extends RunOptions {
  readonly port?: string
  readonly site?: string
  readonly export?: string
  readonly open: boolean
}

export function addExplore(program: Command): void {
  program
    .command('explore')
    .argument(
      '[study]',
      'bundled study, study file, your own model, results folder, or link copied from the explorer (default: the home page)',
    )
    .argument('[name=value...]', 'parameter values, as with --set', [])
    .description('open the explorer, a web page for running models and systems interactively')
    .takes('set', 'seed')
    .option('--replications <n>', 'number of independent replications', runCount)
    .takes('warmUp', 'horizon')
    .option('--run <id>', 'show this run of the results folder (default: results); a prefix of its id is enough')
    .option('--port <n>', 'port to listen on, localhost only (default: 6326, or the next free one)')
    .option('--site <url>', 'address of a published copy of the explorer; Copy link then points there')
    .option('--export <folder>', 'write the explorer as static files for a web server, and exit', exportFolder)
    .option('--no-open', 'do not open the browser')
    .examples([
      ['meanwhile explore', 'watch an incident, or search the models'],
      ['meanwhile explore queueing/mmc', 'change the load of a queue and watch the waiting time'],
      ['meanwhile explore my-system.yaml', 'explore your own system'],
      ['meanwhile explore models/shop/tills', 'explore your own model'],
      ['meanwhile explore my-system.yaml --set clients.rate=80/s', 'watch what meanwhile run simulates'],
      ['meanwhile explore results/my-system --run 3f9a12', 'watch one row of runs.csv'],
      ["meanwhile explore 'http://127.0.0.1:6326/#study=...'", 'open a shared link'],
      ['meanwhile explore --export site --site https://example.org/sim/', 'publish the explorer'],
    ])
    .action(explore)
}

async function explore(given: string | undefined, settings: readonly string[], options: ExploreOptions): Promise<void> {
  const { port, open } = options
  const { siteOf } = await import('../workers/site.ts')
  const site = options.site === undefined ? undefined : siteOf(options.site)
  if (options.export !== undefined) {
    if (given !== undefined)
      throw new Error(`--export writes the whole explorer: leave out "${given}". A link to a study carries the study.`)
    const { exportPage } = await import('./page-files.ts')
    return print(`Wrote ${exportPage(options.export, site)} files to ${options.export}. Any web server can offer them.`)
  }
  if (compiledRoot === buildRoot)
    warn('the page has the bundled models of its last build. To see your changes: npm run build:web')
  const { findShown } = await import('./find-shown.ts')
  const { openBrowser, servePage } = await import('./serve-page.ts')
  const { place, own, withCode } = await findShown(given, { ...options, set: [...settings, ...options.set] })
  const { runForPage } = await import('./run-for-page.ts')
  const workers = withCode && new Map(['/node/worker', '/node/watch'].map((path) => [path, runForPage(withCode, own)]))
  const served = `${await servePage({ port, own, workers, site })}${place}`
  print(`${served}\nPress ^C to stop the server.`)
  if (open) openBrowser(served)
}
