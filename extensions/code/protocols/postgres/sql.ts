/** What the server needs to know of a statement. It is not parsed: any text is valid. */
export interface Statement {
  /** As the client has sent it. */
  readonly text: string
  /** Without comments, and on one line. */
  readonly plain: string
  /** The same in capitals, with spaces for all that is quoted. */
  readonly words: string
  /** As a server reports it, in capitals: `SELECT`, `INSERT`, `COMMIT`. Empty if there is no statement. */
  readonly command: string
  readonly isWrite: boolean
  /** The number of its parameters: `$1`, `$2`. */
  readonly parameters: number
  /** The names of the columns after SELECT or RETURNING; empty text for `*` and for an expression without AS. */
  readonly selected: readonly string[]
}

/** Comments, strings, quoted names and bodies in dollar quotes: text in which no word is a keyword. */
const quoted =
  /--[^\n]*|\/\*.*?\*\/|\b[eE]'(?:[^'\\]|\\.|'')*'|'[^']*'|"[^"]*"|(?<![\w$])\$([A-Za-z_]\w*|)\$.*?\$\1\$/gs
const isComment = (text: string): boolean => /^[-/]/.test(text)
const blank = (text: string): string => ' '.repeat(text.length)
const synonyms: Readonly<Record<string, string>> = {
  START: 'BEGIN',
  END: 'COMMIT',
  ABORT: 'ROLLBACK',
  TABLE: 'SELECT',
  VALUES: 'SELECT',
}

/** With spaces for the semicolons within a statement: between brackets, and in the body of a function. */
function withoutInnerSemicolons(words: string): string {
  let depth = 0
  return words.replaceAll(/[();]|\b(BEGIN\s+ATOMIC|(?<!\.|\bAS\s+)(CASE|END))\b/gi, (one) => {
    if (one === ';') return depth > 0 ? ' ' : one
    depth = Math.max(0, depth + (/^(\)|END)/i.test(one) ? -1 : 1))
    return one
  })
}

/** The statements of a simple query, which semicolons separate. */
export function statementsOf(query: string): Statement[] {
  let at = 0
  return withoutInnerSemicolons(query.replaceAll(quoted, blank))
    .split(';')
    .map(({ length }) => statementOf(query.slice(at, (at += length + 1) - 1)))
    .filter(({ command }) => command !== '')
}

export function statementOf(text: string): Statement {
  const plain = text
    .replaceAll(quoted, (one) => (isComment(one) ? ' ' : one))
    .replaceAll(/\s+/g, ' ')
    .trim()
  const words = plain.replaceAll(quoted, blank).toUpperCase()
  const outer = withoutBrackets(words)
  const first = /[A-Z]+/.exec(words)?.[0] ?? ''
  const main = first === 'WITH' ? (/\b(SELECT|INSERT|UPDATE|DELETE|MERGE)\b/.exec(outer)?.[0] ?? 'SELECT') : first
  const command = synonyms[main] ?? main
  // A lock on rows, as in FOR UPDATE, is a write too.
  const changes = /\b(INSERT|UPDATE|DELETE|MERGE|INTO|FOR (KEY )?SHARE)\b/.test(words)
  return {
    text: text.trim(),
    plain,
    words,
    command,
    isWrite: changes || !/^(SELECT|SHOW|EXPLAIN|FETCH)$/.test(command),
    parameters: (words.match(/\$\d+/g) ?? []).reduce((most, one) => Math.max(most, Number(one.slice(1))), 0),
    selected: selectedIn(plain, outer, command === 'SELECT' ? /\bSELECT\b(.*?)(?:\bFROM\b|$)/d : /\bRETURNING\b(.*)/d),
  }
}

/** The name with which a statement ends, as that of a savepoint or a channel. */
export function lastName({ plain }: Statement): string {
  const [, inQuotes, bare = ''] = /(?:"((?:[^"]|"")*)"|([^\s;]+))[ ;]*$/.exec(plain) ?? []
  return inQuotes?.replaceAll('""', '"') ?? bare.toLowerCase()
}

/** With spaces for all that is in brackets. */
function withoutBrackets(words: string): string {
  let depth = 0
  return words.replaceAll(/[()]|[^()]+/g, (one) => {
    depth += one === '(' ? 1 : one === ')' ? -1 : 0
    return depth > 0 || one === ')' ? blank(one) : one
  })
}

/** `name`, `"users"."name"` or `count(*) AS name`. */
const columnName = /(?:^ ?(?:distinct )?(?:[\w"]+\.)*| as )(?:"([^"]*)"|([a-z_]\w*))[ ;]*$/i

/** @param outer has the length of `plain`, and only its keywords and commas outside brackets */
function selectedIn(plain: string, outer: string, list: RegExp): string[] {
  const found = list.exec(outer)
  if (found === null) return []
  let [at] = found.indices![1]!
  return found[1]!.split(',').map(({ length }) => {
    const [, inQuotes, bare] = columnName.exec(plain.slice(at, (at += length + 1) - 1)) ?? []
    return inQuotes ?? bare?.toLowerCase() ?? ''
  })
}
