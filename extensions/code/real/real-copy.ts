import { type AddressInfo, createServer } from 'node:net'
import { type ChildProcess, fork } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Handler, Serving } from '../box/handlers.ts'
import type { BoxSetting } from '../box/runner.ts'
import { checkAnswered, type Exports, remedyAtStart } from '../box/start-code.ts'
import { Answers } from '../network/answers.ts'
import { Hosts } from '../network/hosts.ts'
import type { Message } from '../network/message.ts'
import { type Listener, ownPorts } from '../network/net.ts'
import type { CodeProcess } from '../node/code-process.ts'
import { environmentOf } from '../node/node-process.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import { compiledRoot } from '../../../models/framework/package-root.ts'
import { Bridge } from './bridge.ts'
import { type FromChild, loopback, type ChildCall, type CallResult, type ToChild, unpacked } from './messages.ts'
import type { Pacer } from './pacer.ts'

/** Real time that a process may take to load the code, s. */
const longestStart = 60

export interface CopyOptions {
  readonly pacer: Pacer
  /** Called when a server of the code begins to listen, and with the exports once its top level has run. */
  readonly started: (exports?: Exports) => void
  /** Receives the utilisation of the event loop. Without it, the process notes the work of each request instead. */
  readonly utilisation?: ((level: number) => void) | undefined
}

/**
 * One copy of a box (a part that runs the user's code) in a child process, as the simulation sees it. That process
 * lives as long as `host`, its simulated counterpart.
 */
export class RealCopy implements Serving {
  readonly listeners: Listener[] = []
  /** Settles when its process and its port are gone. */
  readonly gone: Promise<void>
  private readonly host: CodeProcess
  private readonly setting: BoxSetting
  private readonly options: CopyOptions
  private readonly bridge: Bridge
  private readonly answers: Answers
  private readonly asked = new Map<number, (result: CallResult) => void>()
  private questions = 0
  private child: Child | undefined = undefined
  /** Releases the clock; undefined once the code has started. */
  private ready: (() => void) | undefined
  /** Takes the port of an application that has been told to listen. */
  private listens: ((port: number) => void) | undefined = undefined

  constructor(host: CodeProcess, setting: BoxSetting, options: CopyOptions) {
    const { pacer } = options
    this.host = host
    this.setting = setting
    this.options = options
    this.bridge = new Bridge(host, pacer)
    this.answers = new Answers(setting.respond)
    this.ready = pacer.hold()
    const ended = new Promise<void>((resolve) => {
      const release = (): void => (this.isReady(), options.utilisation?.(0), pacer.afterwards(resolve))
      host.held.add({ release })
    })
    this.gone = new Promise<void>((resolve) => pacer.afterwards(resolve)).then(() => this.live(ended))
  }

  private async live(ended: Promise<void>): Promise<void> {
    const { host, bridge, answers, setting } = this
    if (host.isOver) return
    const { env, bundle } = setting
    const outgoing = { hosts: new Hosts(host, setting), answers }
    const server = createServer({ allowHalfOpen: true }, (socket) =>
      host.isOver ? socket.destroy() : bridge.accept(socket, outgoing),
    )
    const fail = (what: string, remedy: string): void => bridge.enter(() => host.refuse(what, remedy, ''))
    const cannotStart = (error: unknown): void =>
      fail(
        `cannot be run for real: ${(error as Error).message}`,
        'Check the limits on processes and open files, or run fewer copies',
      )
    const tooLong = (): unknown =>
      this.ready && fail(`has not started after ${longestStart} s`, 'Check its top level for an endless loop')
    const timer = setTimeout(tooLong, 1000 * longestStart)
    try {
      await new Promise<void>((resolve, reject) => server.on('error', reject).listen(0, loopback, resolve))
      this.child = startChild(bundle, environmentOf(host, env))
      const stays = 'A box runs until the end of the run: to stop one, inject a fault of the kind crash'
      this.child.process
        .on('message', (message: FromChild) => bridge.enter(() => this.take(message)))
        .on('error', cannotStart)
        .on('close', (code, signal) =>
          fail(code === null ? `was ended by ${signal}` : `has exited with code ${code}`, stays),
        )
      const { port } = server.address() as AddressInfo
      this.send({
        kind: 'start',
        bundle: { ...bundle, map: '' },
        port,
        isMetered: this.options.utilisation === undefined,
      })
    } catch (error) {
      cannotStart(error)
    }
    await ended
    clearTimeout(timer)
    server.close()
    this.child?.kill()
    await this.child?.gone
  }

  /** Lets the pacer's clock start, as far as this copy is concerned. Further calls do nothing. */
  private isReady(): void {
    this.ready?.()
    this.ready = undefined
  }

  private send(message: ToChild): void {
    this.child!.process.send(message, () => {})
  }

  /** @param done runs within the simulation */
  ask(question: ChildCall, done: (result: CallResult) => void): void {
    const id = ++this.questions
    this.asked.set(id, done)
    this.options.pacer.afterwards(() => this.send({ ...question, id }))
  }

  readonly remote = (name: string): Handler => {
    this.serves()
    return ({ number, key, size, kind, write, payload }, request, ending) => {
      const isSent = (payload as Message | undefined)?.request !== undefined
      const job = { number, key, size, kind, write }
      this.ask({ kind: 'request', name, job, request: request(), isSent }, ({ response, thrown }) =>
        thrown === undefined ? ending.answer(response) : ending.fail(unpacked(thrown)),
      )
    }
  }

  /** Nobody can tell from here whether the code waits for a timer, so it never counts as idle. */
  private serves(): void {
    this.host.waits++
    this.host.idleAt = -Infinity
  }

  private take(message: FromChild): void {
    const { host, options, answers } = this
    switch (message.kind) {
      case 'result':
        this.asked.get(message.id)!(message)
        return void this.asked.delete(message.id)
      case 'utilisation':
        return options.utilisation?.(message.level)
      case 'ready':
        return this.isReady()
      case 'exports': {
        const standIns = Object.entries(message.needsListen).map(([name, needs]) => [
          name,
          needs ? { listen: () => this.listen(name) } : () => {},
        ])
        return options.started(Object.fromEntries(standIns))
      }
      case 'responders':
        answers.functions = Object.fromEntries(message.names.map((name) => [name, this.responder(name)]))
        return checkAnswered(host, this.setting, answers)
      case 'listening':
        this.serves()
        if (!message.speaksHttp) ownPorts({ host }).add(message.asked)
        if (this.listens !== undefined) return this.listens(message.port)
        this.listeners.push(this.bridge.listener(Promise.resolve(message.port), message.speaksHttp))
        return options.started()
      case 'refused':
        return host.refuse(message.what, message.remedy, message.stack)
      case 'failed':
        return this.fail(message.how, unpacked(message.thrown))
    }
  }

  private fail(how: Extract<FromChild, { kind: 'failed' }>['how'], error: unknown): void {
    const { host } = this
    if (how === 'start') host.failWith('fails while it starts', error, remedyAtStart(host, error))
    else if (how === 'uncaughtException') host.uncaught(error)
    else host.unhandled(error, Promise.resolve())
  }

  private listen(name: string): void {
    const port = new Promise<number>(
      (resolve) => (this.listens = (known) => this.options.pacer.afterwards(() => resolve(known))),
    )
    this.listeners.push(this.bridge.listener(port, true))
    this.ask({ kind: 'listen', name }, ({ thrown }) => thrown && this.fail('start', unpacked(thrown)))
  }

  /** A function of the module of responses, which is part of the bundle and so runs in the other process. */
  private responder(name: string): (request: object) => Promise<unknown> {
    return (request) =>
      new Promise((resolve, reject) =>
        this.ask({ kind: 'respond', name, request }, ({ value, response, thrown }) => {
          if (thrown !== undefined) return reject(unpacked(thrown))
          const body = response?.body.length === 0 ? null : (response?.body as Uint8Array<ArrayBuffer>)
          resolve(response === undefined ? value : new Response(body, response))
        }),
      )
  }
}

/** A running process of a copy. */
interface Child {
  readonly process: ChildProcess
  /** Ends it, with all that it has started, and removes its files. */
  readonly kill: () => void
  /** Settles when it is gone. */
  readonly gone: Promise<void>
}

/**
 * Starts a process for a bundle in an empty temporary folder, with no other environment than that given. It leads a process group of its
 * own, which ^C at the terminal does not reach.
 */
function startChild({ files, graph }: CodeBundle, env: Readonly<Record<string, string>>): Child {
  const root = mkdtempSync(join(tmpdir(), 'meanwhile-real-'))
  // The code may read files above the folder of its study.
  const paths = [...Object.keys(files), ...graph.modules.map(({ path }) => path)]
  const depth = largest([0, ...paths.map((path) => /^(\.\.\/)*/.exec(path)![0].length / 3)])
  const cwd = join(root, 'app/'.repeat(depth + 1))
  mkdirSync(cwd, { recursive: true })
  const hasGroups = process.platform !== 'win32'
  const child = fork(join(compiledRoot, 'extensions', 'code', 'real', 'child', 'main.js'), [root], {
    cwd,
    env: { TZ: 'UTC', ...env },
    execArgv: [],
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    serialization: 'advanced',
    detached: hasGroups,
  })
  const remove = (): void => rmSync(root, { recursive: true, force: true, maxRetries: 3 })
  let isKilled = false
  const kill = (): void => {
    if (isKilled || child.pid === undefined) return
    isKilled = true
    try {
      process.kill(hasGroups ? -child.pid : child.pid, 'SIGKILL')
    } catch {
      // It has ended by itself.
    }
  }
  const leave = (): void => (kill(), remove())
  living.add(leave)
  if (!process.listeners('exit').includes(leaveAll)) process.on('exit', leaveAll)
  const ended = new Promise((resolve) => child.once('exit', resolve).once('error', resolve))
  return { process: child, kill, gone: ended.then(() => (living.delete(leave), leave())) }
}

/** For a command that exits at once, as after a second ^C. */
const living = new Set<() => void>()
const leaveAll = (): void => living.forEach((leave) => leave())
