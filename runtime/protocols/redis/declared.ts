import type { CodeBundle } from '../../bundle/bundle.ts'
import { scriptName, stackHere } from '../../bundle/places.ts'
import type { Connection } from '../../network/part-server.ts'
import { thrownText } from '../../node/code-error.ts'
import type { Call } from './execute.ts'
import { many, writes } from './command.ts'
import { error, map, type Reply } from './resp.ts'

const withSubcommands = /^(acl|client|cluster|command|config|function|memory|object|pubsub|script|xgroup|xinfo)$/i
/** What to do instead, by family of commands. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/^(EVAL|SCRIPT|FCALL|FUNCTION)/, 'Lua is not run: use MULTI with WATCH'],
  [/^X/, 'There are no streams: use a list with BLMOVE'],
  [
    /^(CLUSTER|SENTINEL|READONLY|SSUBSCRIBE|SPUBLISH)/,
    'A part is a single server: connect without cluster or sentinel',
  ],
]

const decoded = (word: string): string => Buffer.from(word, 'latin1').toString()
const encoded = (value: string | Uint8Array): string => Buffer.from(value).toString('latin1')

function replyOf(value: unknown): Reply {
  if (value === null || value === undefined) return null
  if (typeof value === 'boolean' || Number.isSafeInteger(value)) return Number(value)
  if (typeof value !== 'object') return encoded(String(value))
  if (value instanceof Uint8Array) return encoded(value)
  if (value instanceof Error) return error(encoded(value.message))
  if (Array.isArray(value)) return value.map(replyOf)
  return map(Object.entries(value).map(([name, one]) => [encoded(name), replyOf(one)]))
}

/** Clients write most commands long after the code has given them. These frames stand for the places that call a method of this name. */
function framesCalling(bundle: CodeBundle, method: string): string {
  const call = new RegExp(`\\.${method.replaceAll(/\W/g, '')}\\(|\\([['"]+${method.replaceAll(/\W/g, '.')}['"]`, 'i')
  return bundle.text
    .split('\n')
    .flatMap((line, i) => (call.test(line) ? [`${scriptName(bundle)}:${i + 1}:${line.search(call) + 1}`] : []))
    .join('\n')
}

/**
 * Asks the box's `respond` for the reply to a command that is not simulated. The run ends if it has none.
 * @param declared gets a write that changes nothing and has that reply
 */
export function declare(
  { hosts: { host }, answers, service }: Connection,
  words: readonly string[],
  declared: (call: Call) => void,
): void {
  const [first, ...rest] = words.map(decoded) as [string, ...string[]]
  const command = first.toUpperCase()
  const name = withSubcommands.test(command) ? `${command} ${rest[0]?.toUpperCase() ?? ''}`.trim() : command
  const stack = stackHere()
  const take = (value: unknown): void => {
    if (value !== undefined)
      return declared({
        name: name.toLowerCase(),
        command: writes(0, many, () => replyOf(value)),
        words: words.slice(name === command ? 1 : 2),
      })
    const instead = remedies.find(([family]) => family.test(name))?.[1] ?? 'Use another command'
    const pattern = command.startsWith('EVAL') ? 'EVAL*' : `${name}*`
    host.fail(
      `sends ${name} to ${service.name}, a Redis command that is not simulated`,
      `${instead}, or declare its reply in the box: respond: { ${service.name}: { "${pattern}": REPLY } }`,
      `${stack}\n${framesCalling(host.bundle, name)}`,
    )
  }
  new Promise((resolve) =>
    resolve(answers.of(service.name, [command, ...rest].join(' '), () => ({ command, args: rest }))),
  ).then(take, (thrown: unknown) =>
    host.fail(
      `has a "respond" that fails for ${name}: ${thrownText(thrown)}`,
      'Return an Error for an error reply',
      (thrown as Error | undefined)?.stack,
    ),
  )
}
