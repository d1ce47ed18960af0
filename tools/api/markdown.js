// A plugin of TypeDoc that writes the API reference: a page for each entry point, in the Markdown that the explorer shows.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Converter, makeRecursiveVisitor, ReflectionKind } from 'typedoc'

const { exports } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))

const keywords = { Class: 'class', Interface: 'interface', TypeAlias: 'type', Variable: 'const', Function: 'function' }
const labels = {
  '@returns': 'Returns',
  '@throws': 'Throws',
  '@source': 'Source',
  '@see': 'See',
  '@deprecated': 'Deprecated',
}

/** The module in which the plugin missing-exports puts what the exports mention. */
const UNEXPORTED = '<internal>'
const isUnexported = (reflection) => reflection?.parent.name === UNEXPORTED

const textOf = (parts = []) =>
  parts
    .map(({ text }) => text)
    .join('')
    .trim()
const oneLine = (text) => text.replaceAll(/\s*\n\s*/g, ' ')
const code = (text) => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``)
const optional = ({ flags }) => (flags.isOptional ? '?' : '')

/** The unexported declarations that the text so far has named. */
const mentioned = new Set()
const noteMentions = makeRecursiveVisitor({
  reference: ({ reflection }) => isUnexported(reflection) && mentioned.add(reflection),
})

/** A type as text. The objects in a long one, such as a schema, are left out from the inside. */
function show(type) {
  type.visit(noteMentions)
  let text = String(type)
  while (text.length > 400 && /{[^{}]*}/.test(text)) text = text.replaceAll(/{[^{}]*}/g, '…')
  return text
}

const clause = (word, types) => (types?.length ? ` ${word} ${types.map(show).join(', ')}` : '')

function typeParameters({ typeParameters: all }) {
  const texts = all?.map(
    ({ name, type, default: given }) => name + clause('extends', type && [type]) + clause('=', given && [given]),
  )
  return texts?.length ? `<${texts.join(', ')}>` : ''
}

function signature(name, one) {
  const parameters = (one.parameters ?? []).map(
    (p) => `${p.flags.isRest ? '...' : ''}${p.name}${p.defaultValue ? '?' : optional(p)}: ${show(p.type)}`,
  )
  const result = name === 'constructor' ? '' : `: ${show(one.type)}`
  return `${name}${typeParameters(one)}(${parameters.join(', ')})${result}`
}

/** The summary of a comment, then what it says of the parameters, then its tags. */
function description({ comment, parameters = [] }) {
  const notes = [
    ...parameters.filter((p) => p.comment).map((p) => `${code(p.name)}: ${textOf(p.comment.summary)}`),
    ...(comment?.blockTags ?? [])
      .filter(({ tag }) => tag in labels)
      .map(({ tag, content }) => `${labels[tag]}: ${textOf(content)}`),
  ]
  return [textOf(comment?.summary), ...notes.map((note) => oneLine(note).replace(/\.?$/, '.'))]
    .filter(Boolean)
    .join('\n')
}

/** The members of the object types that a type spells out. */
function membersIn(type) {
  if (type?.type === 'query') return membersIn(type.queryType.reflection?.type)
  return type?.type === 'intersection' ? type.types.flatMap(membersIn) : (type?.declaration?.children ?? [])
}

/** The items of a list: one for each overload of a member, with the members of its type that have comments. */
function items(member, path = '') {
  const name = `${member.flags.isStatic ? 'static ' : ''}${path}${member.name}${optional(member)}`
  const item = (text, of) => oneLine(`- ${code(text)} ${description(of) || description(member)}`).trim()
  const signatures = member.signatures ?? member.type?.queryType?.reflection?.signatures
  if (signatures) return signatures.flatMap((one) => [item(signature(name, one), one), ...options(one)])
  const { type } = member.getSignature ?? member
  const isReadonly = member.flags.isReadonly || (member.getSignature && !member.setSignature)
  const described = member.getSignature ?? type?.declaration?.signatures?.[0] ?? member
  return [
    item(`${isReadonly ? 'readonly ' : ''}${name}: ${show(type)}`, described),
    ...inner(type, `${path}${member.name}`),
  ]
}

const inner = (type, path) => membersIn(type).flatMap((member) => (member.comment ? items(member, `${path}.`) : []))
const options = ({ parameters = [] }) => parameters.flatMap(({ name, type }) => inner(type, name))

function section(one) {
  const head = `${one.flags.isAbstract ? 'abstract ' : ''}${keywords[ReflectionKind[one.kind]] ?? 'namespace'} ${one.name}`
  const isObject = one.kindOf(ReflectionKind.Variable) && membersIn(one.type).length > 0
  const type = one.type && !isObject ? `${one.kindOf(ReflectionKind.Variable) ? ':' : ' ='} ${show(one.type)}` : ''
  // Inherited members are listed with the parent if that is exported, and here if not.
  const parents = one.extendedTypes?.filter(({ reflection }) => !isUnexported(reflection))
  const isOwn = ({ inheritedFrom, name }) =>
    !inheritedFrom?.reflection || name === 'constructor' || isUnexported(inheritedFrom.reflection.parent)
  const members = (one.children ?? membersIn(one.type)).filter(isOwn)
  const isFunction = one.kindOf(ReflectionKind.Function)
  const parts = (isFunction ? one.signatures : [one]).flatMap((part) => [
    `\`\`\`ts\n${isFunction ? signature(head, part) : head + typeParameters(one) + clause('extends', parents) + type}\n\`\`\``,
    description(part) || description(one),
    ...(part.comment?.getTags('@example') ?? []).map(({ content }) => textOf(content)),
    options(part).join('\n'),
  ])
  const calls = isFunction ? [] : (one.signatures ?? []).map((call) => `- ${code(signature('', call))}`)
  const indexes = (one.indexSignatures ?? []).map(
    ({ parameters: [key], type: value }) => `- ${code(`[${key.name}: ${key.type}]: ${show(value)}`)}`,
  )
  const list = [...calls, ...indexes, ...members.flatMap((member) => items(member))].join('\n')
  return [`## ${one.name}`, ...parts, list].filter(Boolean).join('\n\n')
}

function pagesOf(project) {
  const pages = Object.entries(exports).flatMap(([entry, { types }]) => {
    const module = project.children.find(({ name }) =>
      [`${name}.d.ts`, `${name}/index.d.ts`].includes(types?.slice('./dist/'.length)),
    )
    if (module === undefined) return []
    const own = module.children
      .filter(({ name }) => name !== UNEXPORTED)
      .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    const sections = own.map((one) =>
      section(one.tryGetTargetReflectionDeep?.() ?? one).replace(/.*/, `## ${one.name}`),
    )
    return { file: `${entry.slice(2) || 'engine'}.md`, title: code(`meanwhile${entry.slice(1)}`), sections }
  })
  // A set visits what is added to it on the way. What an unexported class mentions is its own machinery.
  const isClass = (one) => one.kindOf(ReflectionKind.Class)
  const data = []
  for (const one of mentioned) if (!isClass(one)) data.push(section(one))
  const sections = [...data, ...[...mentioned].filter(isClass).map(section)].toSorted()
  pages.push({ file: 'types.md', title: 'Types that the exports mention', sections })
  const links = pages.map(({ file, title }) => `- [${title}](${file})`).join('\n')
  const about =
    'The names that a program can import, by entry point. The last page has the types that cannot be imported by name. Each bundled model is described by its [README](../studies/models.md).'
  return [...pages, { file: 'README.md', title: 'API reference', sections: [about, links] }]
}

function write(folder, pages) {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  const notice = '<!-- Written by npm run docs:api from the doc comments. -->'
  for (const { file, title, sections } of pages)
    writeFileSync(join(folder, file), `${[`# ${title}`, notice, ...sections].join('\n\n')}\n`)
}

export function load(app) {
  let pages
  app.converter.on(Converter.EVENT_END, ({ project }) => {
    pages = pagesOf(project)
    // Only exports must have doc comments.
    for (const module of project.getReflectionsByKind(ReflectionKind.Module))
      if (module.name === UNEXPORTED) project.removeReflection(module)
  })
  app.outputs.addOutput('markdown', async (folder) => write(folder, pages))
}
