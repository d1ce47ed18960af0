import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, relative, resolve } from 'node:path'
import { packageRoot } from '../../../models/catalogue/package-root.ts'
import type { Command } from '../../options/command.ts'
import { print } from '../../terminal/terminal.ts'
import { checkName, writeNew } from './new.ts'

export function addInit(program: Command): void {
  program
    .command('init')
    .argument('[folder]', 'project folder; created if it does not exist', '.')
    .option('--model <area/name>', "name of the project's first model", 'my/queue')
    .description('create a project with a model, its validation claims, a study, a test and editor settings')
    .examples([['meanwhile init shop --model shop/checkout', 'create a project in the folder shop']])
    .action(init)
}

async function init(given: string, { model }: { model: string }): Promise<void> {
  const { projectSkeleton } = await import('./skeleton.ts')
  const { schemaFile, writeSchema } = await import('../../../experiments/study/files/editor-schema.ts')
  checkName(model)
  const folder = resolve(given)
  if (folder === packageRoot) throw new Error("This is Meanwhile's own folder: choose another, such as ../my-project.")
  const file = join(folder, 'package.json')
  const before: Package = existsSync(file) ? readPackage(file) : { private: true }
  const settings = Object.entries(projectSettings).flatMap(([path, text]) =>
    existsSync(join(folder, path)) ? [] : [{ path, text }],
  )
  const written = writeNew(folder, [...projectSkeleton(model), ...settings])
  const study = `studies/${model.replace('/', '-')}.yaml`
  const scripts = { start: `meanwhile sweep ${study}`, validate: `meanwhile validate ${model}`, test: 'node --test' }
  // What npm init writes in place of a test only says that there is none.
  const own = Object.entries(before.scripts ?? {}).filter(([, command]) => !command.includes('no test specified'))
  const isThere = canResolve(createRequire(file))
  const dependencies = isThere ? before.dependencies : { ...before.dependencies, meanwhile: `file:${packageRoot}` }
  const after = { ...before, type: 'module', scripts: { ...scripts, ...Object.fromEntries(own) }, dependencies }
  writeFileSync(file, `${JSON.stringify(after, undefined, 2)}\n`)
  await writeSchema(folder)
  const changed = [file, join(folder, schemaFile)].map((path) => relative(process.cwd(), path))
  print([...changed, ...written].join('\n'))
  const first = [...(given === '.' ? [] : [`cd ${given}`]), ...(isThere ? [] : ['npm install'])]
  print(`\nNext: ${[...first, 'npm start', 'npm test'].join(' && ')}`)
}

/** @throws when it is not the text of a package */
function readPackage(file: string): Package {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Package
  } catch (cause) {
    throw new Error(`${file} cannot be read: ${(cause as Error).message}. Fix it first.`, { cause })
  }
}

interface Package {
  readonly private?: boolean
  readonly scripts?: Readonly<Record<string, string>>
  readonly dependencies?: Readonly<Record<string, string>>
}

function canResolve(require: NodeJS.Require): boolean {
  try {
    require.resolve('meanwhile')
    return true
  } catch {
    return false
  }
}

const projectSettings: Readonly<Record<string, string>> = {
  'tsconfig.json': `{
  "compilerOptions": {
    "target": "es2022",
    "lib": ["es2023", "esnext.disposable"],
    "module": "nodenext",
    "types": [],
    "strict": true,
    "noEmit": true,
    "allowImportingTsExtensions": true,
    "skipLibCheck": true
  },
  "include": ["models"]
}
`,
  '.vscode/settings.json': `{
  "yaml.schemas": { "studies/study.schema.json": "studies/*.yaml" }
}
`,
  '.gitignore': 'node_modules/\nresults/\n',
}
