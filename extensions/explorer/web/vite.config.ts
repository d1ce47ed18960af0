import { join } from 'node:path'
import { defineConfig, normalizePath, type Plugin } from 'vite'
import { licences } from '../../../tools/package-files.ts'
import { catalogueModule } from './build/catalogue-module.ts'
import { homeRunsModule } from './build/home-runs-module.ts'
import { linkPreviews } from './build/link-previews.ts'
import { publishedModules, studyModules } from './build/study-modules.ts'
import { vegaForCharts, withoutFiles } from './build/stubs.ts'

const root = import.meta.dirname
const project = join(root, '../../..')

/** Finds files of the engine by their whole path: a folder above the project may have the same name. */
function inEngine(rest = ''): RegExp {
  const folder = normalizePath(join(project, 'engine')).split('/').map(RegExp.escape).join('/')
  return new RegExp(`${folder}/${rest}`.replaceAll('/', '[\\\\/]'))
}

/** Files of the engine that few models use. */
const rare = 'resource/(?:locks|deadlock|store|container|batch|seize)|monitor/(?:.*trace|p2)'

/** The licences of the libraries and of the font go wherever the page goes. */
const licenceFile: Plugin = {
  name: 'licence-file',
  generateBundle(_, bundle) {
    const modules = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []))
    const font = join(project, 'node_modules', '@fontsource-variable', 'inter')
    this.emitFile({ type: 'asset', fileName: 'LICENSES.txt', source: licences([...modules, font]) })
  },
}

/** The page as static files in dist/web, which any web server can offer, from any folder. */
export default defineConfig({
  root,
  base: './',
  plugins: [
    licenceFile,
    linkPreviews(),
    catalogueModule(),
    homeRunsModule(),
    studyModules(),
    publishedModules(),
    vegaForCharts(),
    withoutFiles(),
  ],
  build: {
    outDir: join(project, 'dist', 'web'),
    emptyOutDir: true,
    target: 'es2025',
    chunkSizeWarningLimit: 1000,
    // The preload helper uses `document`, which workers do not have.
    modulePreload: {
      polyfill: false,
      resolveDependencies: (_, imported, { hostId }) => (/^(index\.html|page\.js)$/.test(hostId) ? imported : []),
    },
    rollupOptions: {
      // One build for all, so that page, workers and the user's code, which imports the last five, load the same files.
      input: {
        page: join(root, 'index.html'),
        worker: join(root, 'runs', 'worker.ts'),
        watch: join(root, 'watch', 'worker.ts'),
        files: join(root, 'shell', 'files-worker.ts'),
        engine: join(project, 'engine', 'index.ts'),
        models: join(project, 'models', 'framework', 'index.ts'),
        parts: join(project, 'models', 'parts', 'index.ts'),
        policies: join(project, 'models', 'framework', 'policies', 'index.ts'),
        protocols: join(project, 'models', 'framework', 'protocols', 'index.ts'),
      },
      checks: { pluginTimings: false },
      preserveEntrySignatures: 'allow-extension',
      // Whoever takes one thing from the engine does not load the rest of it.
      treeshake: { moduleSideEffects: [{ test: inEngine(), sideEffects: false }] },
      output: {
        entryFileNames: '[name].js',
        codeSplitting: {
          groups: [
            { name: 'core', test: inEngine(`(?!network/(?!faults)|index|${rare}).*ts$`), priority: 3 },
            // Most systems need only the link of the network code, so it gets a chunk of its own.
            { name: 'link', test: inEngine('network/packet/link\\.ts$'), priority: 2 },
            {
              name: 'carriers',
              test: inEngine('network/(?!faults|fluid|topology|transport|latency|index).*ts$'),
              priority: 1,
            },
            { name: 'network', test: inEngine('network/.*ts$') },
            { name: 'engine', test: inEngine('index\\.ts$') },
            // With all that they import: the page and each worker would otherwise ask for dozens of tiny files in turn.
            { name: 'runs', test: /web[\\/]runs[\\/]library\.ts$|workers[\\/]run-task\.ts$/ },
            { name: 'system', test: /models[\\/](systems[\\/]system|parts[\\/](station|open-clients)[\\/]part)\.ts$/ },
            // One chunk for the studies of each area, since they are tiny. Those in systems/ stay separate: they are
            // longer, and the first pages that people see.
            {
              debugName: 'studies',
              name: (id) => `studies-${/(\w+)[\\/][^\\/]+$/.exec(id)![1]}`,
              test: /(?<!systems[\\/][^\\/]+)\.yaml$/,
            },
          ],
        },
        // Events take their names from their callback functions.
        minify: {
          mangle: { keepNames: { function: true, class: false } },
          compress: { keepNames: { function: true, class: false } },
        },
      },
    },
  },
})
