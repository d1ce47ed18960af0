import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { lawForms, parseLaw } from '../engine/random/parse-law.ts'
import { allPages, readPage } from '../tools/samples/pages.ts'
import { withParts } from '../models/framework/catalogue/readme.ts'
import { partKinds } from '../models/parts/index.ts'
import { packageRoot } from '../models/framework/package-root.ts'

const pages = new Map([...allPages(), 'CHANGELOG.md'].map((page) => [page, readPage(page)]))

const isThere = (path: string): boolean => existsSync(join(packageRoot, path))

/** What a heading is called in a link: in lower case, without punctuation, with hyphens for spaces. */
const anchors = (text: string): string[] =>
  Array.from(text.matchAll(/^#+ (.+)$/gm), ([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  )

it('finds the pages', () => expect(pages.size).toBeGreaterThan(50))

it('follows every link of a page to a file and a heading that are there', () => {
  const broken = [...pages].flatMap(([page, text]) =>
    Array.from(text.matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g), ([, path = '', anchor]) => {
      const target = path === '' ? page : join(dirname(page), path)
      if (!isThere(target)) return [`${page}: ${path}`]
      return anchor === undefined || anchors(readPage(target)).includes(anchor) ? [] : [`${page}: ${path}#${anchor}`]
    }).flat(),
  )
  expect(broken).toEqual([])
})

it('installs every file to which an installed page links', () => {
  const { files } = JSON.parse(readPage('package.json')) as { files: string[] }
  const patterns = files
    .filter((entry) => !entry.startsWith('!'))
    .map((entry) => entry.replaceAll('.', '\\.').replaceAll('**/', '(?:[^/]+/){0,}').replace(/\*/g, '[^/]*'))
  const whole = new RegExp(`^(?:${patterns.join('|')})(?:/|$)`)
  const isInstalled = (path: string): boolean =>
    whole.test(path) || [...pages.keys()].some((page) => page.startsWith(`${path}/`) && whole.test(page))
  const broken = [...pages]
    .filter(([page]) => isInstalled(page))
    .flatMap(([page, text]) =>
      Array.from(text.matchAll(/\]\((?!https?:)([^)#\s]+)/g), ([, path = '']) => join(dirname(page), path))
        .filter((target) => !isInstalled(target.replace(/\/$/, '')))
        .map((target) => `${page}: ${target}`),
    )
  expect(isInstalled('engine/README.md') && !isInstalled('engine/simulation.ts')).toBe(true)
  expect(broken).toEqual([])
})

it('leads to every page under docs/ from the index, and to the index from the README', () => {
  const paths = [...pages.keys()].flatMap((page) => /^docs\/(?!decisions\/|README)(.*)/.exec(page)?.[1] ?? [])
  expect(paths.filter((path) => !pages.get('docs/README.md')!.includes(`](${path})`))).toEqual([])
  expect(pages.get('README.md')).toContain('](docs/README.md)')
})

it('finds every file that a page names by its path', () => {
  const missing = [...pages].flatMap(([page, text]) => {
    const prose = text.replace(/^```[^]*?^```$/gm, '')
    const paths = prose.matchAll(/`((?:engine|models|extensions|experiments|analysis|cli|bench|docs|\.ci)\/[\w/.-]+)`/g)
    return Array.from(paths, ([, path = '']) => path)
      .filter(
        (path) => !isThere(path) && !text.includes(`meanwhile new model ${path.split('/').slice(1, 3).join('/')}`),
      )
      .map((path) => `${page}: ${path}`)
  })
  expect(missing).toEqual([])
})

it('never lets npx download a package named meanwhile, since that name is not ours', () => {
  // npx also keeps an option for itself if it directly follows the name.
  const wrong = '(npx|npm exec)( -y| --yes)? meanwhile|npx --no meanwhile +-'
  // Without the index, it also works in a download that has no repository.
  const grep = ['grep', '--no-index', '--exclude-standard', '-InE', wrong]
  const { status, stdout } = spawnSync('git', grep, { cwd: packageRoot, encoding: 'utf8', timeout: 60_000 })
  expect([stdout, status], 'Write: npx --no meanwhile COMMAND').toEqual(['', 1])
})

it('lists every distribution with its arguments, and an example that can be read', () => {
  const rows = Array.from(
    pages.get('docs/studies/distributions.md')!.matchAll(/^\| `(.*?)` \| (.*?) \|/gm),
    ([, text, names]) => ({
      law: parseLaw(text!, parseFloat),
      names: names!.replaceAll('*', ''),
    }),
  )
  const forms = rows.map(({ law, names }) => `${law.name}(${names.replace(/(.*), \.{3}/, '$1, $1, ...')})`)
  expect(forms.toSorted()).toEqual(lawForms)
})

it('lists every part on the page of systems', () => {
  const page = pages.get('docs/systems/systems.md')!
  expect(withParts(page, partKinds.values()) === page, 'Run: npm run docs:tables').toBe(true)
})

it('names every key of a study file on the page of study files', () => {
  interface Schema {
    readonly properties?: Record<string, Schema>
    readonly items?: Schema
    readonly additionalProperties?: Schema
    readonly anyOf?: Schema[]
  }
  // These have pages of their own.
  const elsewhere = ['system', 'network', 'faults', 'charts', 'figures', 'calibrated']
  const keysOf = ({ properties = {}, items, additionalProperties, anyOf = [] }: Schema): string[] => [
    ...Object.entries(properties).flatMap(([key, inner]) => [key, ...(elsewhere.includes(key) ? [] : keysOf(inner))]),
    ...[items, additionalProperties, ...anyOf].flatMap((inner) => (inner ? keysOf(inner) : [])),
  ]
  const keys = keysOf(JSON.parse(readPage('experiments/studies/study.schema.json')) as Schema)
  const code = pages
    .get('docs/studies/studies.md')!
    .match(/```[^]*?```|`.*?`/g)!
    .join(' ')
  expect(keys.length).toBeGreaterThan(40)
  expect(keys.filter((key) => !new RegExp(`\\b${key}\\b`).test(code))).toEqual([])
})
