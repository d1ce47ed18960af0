import { existsSync, readdirSync, type Stats, statSync } from 'node:fs'
import { basename, dirname, join, posix, relative, resolve } from 'node:path'
import { isInPackage } from '../../../experiments/inputs/user-model/compiled-data.ts'
import { anchor, type Name, unknown } from './named-paths.ts'

const modules = /(?<!\.d)\.[mc]?[jt]sx?$/
/** Templates, schemas and scripts, which code loads from a folder by computed names. */
const otherSources = /\.(hbs|handlebars|mustache|ejs|eta|pug|njk|liquid|html|sql|graphql|gql|proto|lua)$/
const tests = /\.(test|spec)\.\w+$|\/__(tests|mocks)__\//
/** Files of packages that no code reads, or that differ between machines. */
const needless = /\.(d\.[mc]?ts|map|md|node|exe|dll|so|dylib)$/

/** A larger file that the study does not list stays behind, unless the user's code names it in full, bytes. */
const largestFound = 10e6

function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false })
  } catch {
    // Most texts are no paths.
    return undefined
  }
}

const slashed = (path: string): string => path.replaceAll('\\', '/')

/** The files below a folder, but for hidden ones, packages and results. */
function filesIn(folder: string, depth = Infinity): string[] {
  if (depth === 0 || !statOf(folder)?.isDirectory() || existsSync(join(folder, 'journal.ndjson'))) return []
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .flatMap((one) => {
      const path = join(folder, one.name)
      return one.isDirectory() ? filesIn(path, depth - 1) : statOf(path)?.isFile() ? [path] : []
    })
}

const inGlob: Readonly<Record<string, string>> = { '**/': '(.*/)?', '**': '.*', '*': '[^/]*', [unknown]: '[^/]*' }

/** The source of a regular expression for a glob. */
const expressionOf = (glob: string): string =>
  glob.replaceAll(/\*\*\/?|\{[^{}]*\}|[^\w/-]/g, (part) => {
    if (part.length > 1 && part.startsWith('{')) return `(${part.slice(1, -1).split(',').map(expressionOf).join('|')})`
    return inGlob[part] ?? (part < '\u007f' ? `\\${part}` : part)
  })

/** Collects the files that the study lists and that the code names, as absolute paths. */
export class FoundFiles {
  /** The files that the code can read. */
  readonly readable = new Set<string>()
  /** The readable files that are listed, or named in full. */
  readonly named = new Set<string>()
  /** The files that a name matches, and that are no code or are too large. */
  readonly leftOut = new Set<string>()
  /** See `ModuleGraph`. */
  readonly searched = new Set<string>()
  private readonly root: string
  private readonly pathOf: (file: string) => string

  /**
   * @param root folder of the study
   * @param pathOf gives the path that a file has in the bundle
   */
  constructor(root: string, pathOf: (file: string) => string) {
    this.root = root
    this.pathOf = pathOf
  }

  /**
   * Takes a file or folder of `files`, whole.
   * @returns the modules in it
   * @throws if it is missing
   */
  list(path: string): string[] {
    const place = resolve(this.root, path)
    if (!existsSync(place))
      throw new Error(`there is no file or folder "${path}"; expected a path from the folder of the study`)
    const inside = statOf(place)!.isFile() ? [''] : readdirSync(place, { recursive: true, encoding: 'utf8' })
    const files = inside.map((name) => join(place, name)).filter((file) => statOf(file)?.isFile())
    for (const file of files) {
      this.readable.add(file)
      this.named.add(file)
    }
    this.searched.add(place === this.root ? '(?!\\.\\./).*' : `${expressionOf(this.pathOf(place))}(/.*)?`)
    return files.filter((file) => modules.test(file))
  }

  /**
   * Takes what a text in a module may name. A package names only its own files.
   * @returns the modules among them
   */
  follow(file: string, { text, use }: Name): string[] {
    const ofPackage = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(slashed(file))?.[0]
    const home = ofPackage ?? slashed(this.root)
    // What is in front of `/routes` may well be one of the folders that relative paths count from.
    const path = use === 'text' ? text : text.replace(new RegExp(`^${unknown}/(?=\\w)`), './')
    const isAnchored = text.startsWith(anchor)
    if (!isAnchored && use === 'module' && !(text.includes(unknown) && path.startsWith('.'))) return []
    const isRelative = /^[\w.*][^\s:]*$/.test(path) && (use !== 'text' || /\w\/|\/\w|[\w-]\.\w+$/.test(path))
    if (!isAnchored && !(isRelative && (ofPackage === undefined || use === 'module'))) return []
    const bases = use === 'module' && !text.startsWith(unknown) ? [dirname(file)] : [dirname(file), this.root]
    const globs = isAnchored ? [posix.normalize(text.slice(1))] : bases.map((base) => posix.join(slashed(base), path))
    return globs
      .filter((glob) => ofPackage === undefined || `${glob}/`.startsWith(`${home}/`))
      .flatMap((glob) => this.search(glob.replace(/\/$/, ''), use, home))
  }

  /** @param home the folder of the study or of the package: neither it nor one above is taken whole */
  private search(glob: string, use: Name['use'], home: string): string[] {
    const [, fixed = '', open] = new RegExp(`^(.*?)(/[^/]*[*{${unknown}].*)?$`, 's').exec(glob)!
    const isFile = open === undefined && statOf(fixed)?.isFile() === true
    const isBroad = `${home}/`.startsWith(`${fixed}/`) && !/\w/.test(open ?? '')
    if (isBroad && use !== 'module' && use !== 'folder') return []
    // A module may be named without its extension, and a folder stands for all that is in it.
    const ending = isBroad ? '(/[^/]*)?' : use === 'module' ? '(\\.\\w+|/.*)?' : '(/.*)?'
    const matches = new RegExp(`^${expressionOf(glob)}${ending}$`)
    const siblings = use === 'module' && open === undefined ? filesIn(dirname(fixed), 1) : []
    const depth = isBroad
      ? 1
      : `${home}/`.startsWith(`${fixed}/`) && !glob.includes('**')
        ? open!.split('/').length
        : Infinity
    const found = isFile ? [resolve(fixed)] : [...siblings, ...filesIn(resolve(fixed), depth)]
    const taken = found
      .filter((file) => matches.test(slashed(file)) && !basename(file).startsWith('.'))
      .filter((file) => {
        const isTaken = this.isTaken(file, use === 'module' && file.endsWith('.json'), isFile)
        // Beside a study are its results and its charts, which come and go.
        if (isTaken) this.readable.add(file)
        else if (!isBroad && !(isInPackage(file) && needless.test(file))) this.leftOut.add(file)
        return isTaken
      })
    if (isFile) for (const file of taken) this.named.add(file)
    if (use === 'module' || (taken.length > 0 && !isFile))
      this.searched.add(expressionOf(posix.join(this.pathOf(fixed), open ?? '')).replace(/^\\\.$/, '') + ending)
    return taken.filter((file) => modules.test(file))
  }

  /**
   * @param isAsked whether it is JSON that may be required
   * @param isNamed whether the code names just this file
   */
  private isTaken(file: string, isAsked: boolean, isNamed: boolean): boolean {
    const isSmall = statOf(file)!.size <= largestFound
    if (isInPackage(file)) return isSmall && !needless.test(file)
    const path = `/${slashed(relative(this.root, file))}`
    if (tests.test(path)) return isNamed
    return isNamed || (isSmall && (isAsked || modules.test(file) || otherSources.test(file)))
  }
}
