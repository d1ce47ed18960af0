import { integer, keyword } from '../arguments.ts'
import { Blocked, type Call, type Command, type Commands, execute, many, reads, reject, writes } from '../command.ts'
import { ScriptRefused } from '../lua/engine.ts'
import { findEngine } from '../lua/find-engine.ts'
import { Interpreter, sha1 } from '../lua/interpreter.ts'
import { error, ok, type Reply } from '../resp.ts'
import { Client, type Server } from '../server.ts'

const notInScripts = /^(eval|script|client|hello|auth|quit|reset|multi|exec|discard|(un)?watch|p?(un)?subscribe)/

/** @returns the name of the script, its SHA-1 */
function load(server: Server, source: string): string {
  const sha = sha1(source)
  if (server.scripts.has(sha)) return sha
  server.interpreter ??= new Interpreter(findEngine(server.bundles), server.random)
  server.interpreter.compile(sha, source)
  server.scripts.set(sha, { isReadOnly: /^#!lua .*\bno-writes\b/.test(source) })
  return sha
}

/** Runs a command of a script. It never blocks. */
function executeInScript(client: Client, call: Call, isReadOnly: boolean): Reply {
  const { name, command, words } = call
  if (words.length < command.least || words.length > command.most)
    return error('ERR Wrong number of args calling Redis command from script')
  if (notInScripts.test(name)) return error('ERR This Redis command is not allowed from script')
  if (isReadOnly && command.kind === 'write') return error('ERR Write commands are not allowed from read-only scripts.')
  const reply = execute(client, call)
  return reply instanceof Blocked ? reply.instead : reply
}

/**
 * A script is one job, however many commands it calls.
 * @param callOf finds a command in the tables
 */
export function scripts(callOf: (words: readonly string[]) => Call | undefined): Commands {
  const evaluate = (kind: typeof reads, by: 'source' | 'sha'): Command =>
    kind(2, many, ({ server, db }, [script, number, ...args]) => {
      const count = integer(number)
      if (count > args.length) reject("Number of keys can't be greater than number of args")
      if (count < 0) reject("Number of keys can't be negative")
      const sha = by === 'source' ? load(server, script) : script.toLowerCase()
      const flags = server.scripts.get(sha)
      if (flags === undefined) return error('NOSCRIPT No matching script. Please use EVAL.')
      // With a client of its own, a script is outside the caller's transaction, and its SELECT does not last.
      const client = new Client(server, () => {}, 0)
      client.db = db
      return server.interpreter!.run(sha, args.slice(0, count), args.slice(count), (words) => {
        const call = callOf(words)
        if (call !== undefined) return executeInScript(client, call, kind === reads || flags.isReadOnly)
        throw new ScriptRefused(`calls ${words[0]!.toUpperCase()}, a Redis command that is not simulated`)
      })
    })
  return {
    eval: evaluate(writes, 'source'),
    evalsha: evaluate(writes, 'sha'),
    eval_ro: evaluate(reads, 'source'),
    evalsha_ro: evaluate(reads, 'sha'),
    'script|load': writes(1, 1, ({ server }, [source]) => load(server, source)),
    'script|exists': reads(1, many, ({ server }, shas) =>
      shas.map((sha) => Number(server.scripts.has(sha.toLowerCase()))),
    ),
    'script|flush': writes(
      0,
      1,
      ({ server }, [mode = 'sync']) => (keyword(mode, 'sync', 'async'), server.scripts.clear(), ok),
    ),
    'script|kill': reads(0, 0, () => error('NOTBUSY No scripts in execution right now.')),
  }
}
