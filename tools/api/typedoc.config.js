import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const inRoot = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url))
const { exports } = JSON.parse(readFileSync(inRoot('package.json'), 'utf8'))
// What the package exports, as the build has declared it. Each bundled model is described by its README.
const entryPoints = Object.values(exports).flatMap(({ types }) =>
  types === undefined || types.includes('*') ? [] : inRoot(types),
)

export default {
  name: 'Meanwhile',
  entryPoints,
  tsconfig: inRoot('tools/api/tsconfig.json'),
  plugin: ['typedoc-plugin-missing-exports', inRoot('tools/api/markdown.js')],
  outputs: [{ name: 'markdown', path: inRoot('docs/api') }],
  readme: 'none',
  disableSources: true,
  excludeProtected: true,
  excludeInternal: true,
  excludeExternals: true,
  blockTags: ['@param', '@returns', '@throws', '@example', '@source', '@module', '@see', '@deprecated'],
  validation: { notExported: false, invalidLink: true, notDocumented: true },
  requiredToBeDocumented: ['Class', 'Interface', 'Function', 'Variable', 'TypeAlias', 'Enum'],
  // Members of types that the compiler infers, or that only shape other types: no comment can stand there.
  intentionallyNotDocumented: [
    'models/framework.Theory.__type.formula',
    'models/parts.Queue.seen.__type.members.__type.untouched',
    'models/parts.FanOut.seen.__type.onGood',
    'models/parts.Hedge.seen.__type.onLate',
  ],
  treatValidationWarningsAsErrors: true,
}
