import type { Job } from '../../../../models/framework/systems/calls/job.ts'
import { type Failure, kindOf, type Outcome, type Service } from '../../../../models/framework/systems/calls/service.ts'
import type { Tokens } from '../../../../models/framework/systems/calls/tokens.ts'
import { BodyStream, type OnResponse, OutgoingRequest } from '../../network/outgoing-request.ts'
import { breaksConnection, leadsToModel } from '../../network/hosts.ts'
import { type HttpCall, type Outgoing } from '../../network/http-call.ts'
import { type HttpRequest, noBytes, plainResponse, responseOf } from '../../network/message.ts'
import { epoch } from '../../node/clock.ts'
import type { CodeProcess } from '../../node/code-process.ts'
import { warn } from '../../node/warnings.ts'
import type { Api, CacheUsage, Events, Heading, Question } from './api.ts'
import type { PromptCache } from './caching.ts'
import { Draft, mixed, parseDeclared } from './draft.ts'
import type { Memory } from './memory.ts'
import type { Fields } from './prompt.ts'
import { unsupportedIn } from './unsupported.ts'

/** Tokens of an answer that no server has generated. */
const usualOutput = 100
const uncached: CacheUsage = { cached: 0, written: {} }

/** A request of the code to a model. */
export interface ExchangeSetting {
  readonly outgoing: Outgoing
  readonly service: Service
  readonly request: HttpRequest
  readonly done: OnResponse
  readonly api: Api
  readonly body: Fields
  readonly question: Question
  readonly memory: Memory
  /** Tokens; Infinity without a limit. */
  readonly maxOutput: number
  readonly choices: number
  readonly cache: PromptCache
}

/** Answers a request without sending a job to a part: `answer` runs in a later event of this instant. */
export function atOnce(host: CodeProcess, answer: () => void): HttpCall {
  host.waits++
  host.later(0, () => (host.waits--, answer()))
  return { giveUp() {} }
}

/**
 * One request of the user's code to a language model. It sends a job to the called part, which decides the timing and
 * the token counts, and writes or streams the answer in the format of the API. The text is what the study declares
 * under `respond`, or else filler.
 */
export class Exchange implements HttpCall {
  private readonly setting: ExchangeSetting
  private readonly host: CodeProcess
  private readonly heading: Heading
  private readonly tokens: Tokens
  private readonly message: OutgoingRequest
  private readonly job: Job | undefined
  private readonly events: Events | undefined
  private seed: number
  private cancel: (() => void) | undefined = undefined
  /**
   * The content of the answer; undefined until it has been looked up under `respond`. It is `{ whole }` if the study
   * declares the whole response body there.
   */
  private draft: Draft | { readonly whole: unknown } | undefined = undefined
  private isDraftRequested = false
  private stream: BodyStream | undefined = undefined
  /** Tokens of the attempt that has come furthest. */
  private generated = 0
  /** The cache usage of the first attempt that has generated a token. */
  private cacheUsage: CacheUsage | undefined = undefined
  private isServed = false
  private isOver = false

  constructor(setting: ExchangeSetting) {
    const { outgoing, service, request, api, body, question, memory, maxOutput, choices, cache } = setting
    const { tokens: prompt, prefix, hash: key } = question.prompt
    const { host } = outgoing.hosts
    this.setting = setting
    this.host = host
    this.seed = mixed(memory.seed, ++memory.requests)
    const created = Math.floor(epoch / 1000 + host.sim.now)
    this.heading = { id: String(memory.requests).padStart(8, '0'), request: body, created, prompt }
    this.events = body['stream'] === true ? api.events?.(this.heading) : undefined
    const onToken = this.tokenListener()
    const reusable = (found: number): number => cache.read(found, host.sim.now)
    const output = api.work === 'generates' ? undefined : 0
    this.tokens = {
      prompt,
      output,
      maxOutput: output ?? maxOutput,
      choices,
      prefix,
      reusable,
      onToken,
      usage: undefined,
    }
    this.message = new OutgoingRequest(host, request, setting.done)
    if (api.work === 'counts') {
      atOnce(host, () => this.ended(undefined))
      return
    }
    const onBegun = (cancel: () => void): void => void (this.cancel = cancel)
    const text = `POST ${request.path}, ${prompt} tokens`
    // The job counts as a read, although it is a POST, so that a cache on its way can store the answer.
    const partCall = {
      text,
      key,
      write: false,
      size: request.body.length,
      message: this.message,
      tokens: this.tokens,
      onBegun,
    }
    this.job = outgoing.hosts.call(service, partCall, (outcome) => this.ended(outcome))
    host.held.add(this)
  }

  /** An `llm-server` sees the connection close, and stops generating. Other parts work on. */
  giveUp(): void {
    if (this.isOver) return
    this.close()
    if (this.job !== undefined) this.job.isOver = true
    this.message.isAbandoned = true
    if (leadsToModel(this.setting.service)) this.host.outside(() => this.cancel?.())
  }

  /** The process of the code has ended. */
  release(): void {
    this.giveUp()
  }

  private close(): void {
    this.isOver = true
    this.host.held.delete(this)
  }

  /** The code hears of tokens in an event of its own, so that it never runs inside a step of the server. */
  private tokenListener(): Tokens['onToken'] {
    const { host } = this
    const { request } = host
    const onTokens = (): void => host.enter(request, () => this.advance())
    return (attempt, count, cached) => {
      // Other requests can read what this one writes as soon as its response begins.
      this.cacheUsage ??= { cached, written: this.setting.cache.write(cached, host.sim.now) }
      if (this.events === undefined || count <= this.generated || this.isOver || (attempt as Job).isOver) return
      this.generated = count
      host.sim.schedule(0, onTokens)
    }
  }

  private ended(outcome: Outcome): void {
    if (this.isOver) return
    if (this.stream === undefined && this.message.endsAtBox(outcome)) return this.close()
    if (outcome !== undefined && breaksConnection(kindOf(outcome))) {
      this.close()
      return this.stream === undefined ? this.setting.done(undefined, outcome.reason === 'down') : this.stream.reset()
    }
    if (outcome !== undefined) return this.fail(outcome)
    this.isServed = true
    // Without usage, no `llm-server` has generated it (a cache hit, say): repeat the last answer to this prompt.
    if (this.tokens.usage === undefined) this.seed = this.earlier?.seed ?? this.seed
    this.advance()
  }

  private get earlier(): ReturnType<Memory['generated']['get']> {
    return this.setting.memory.generated.get(this.setting.question.prompt.hash)
  }

  /** The rate-limit headers, if the job has met a quota. */
  private get fields(): Record<string, string> | undefined {
    const { quota } = this.tokens
    return quota && this.setting.api.provider.fieldsOf(quota, epoch + 1000 * this.host.sim.now)
  }

  private fail(failure: Failure): void {
    const { api, done } = this.setting
    if (failure.maxContext !== undefined && this.setting.body['truncation'] === 'auto')
      this.warnOf('"truncation" and a prompt that is too long', 'The request fails: shorten it, or raise "maxContext"')
    const { status, body, fields } =
      failure.maxContext === undefined
        ? api.provider.failed(failure, this.tokens.quota)
        : api.provider.tooLong(this.tokens, failure.maxContext)
    this.close()
    if (this.stream === undefined) return done(plainResponse(body, status, { ...this.fields, ...fields }))
    this.send(this.events!.fail(body))
    this.stream.finish()
  }

  /** @param what the request has */
  private warnOf(what: string, remedy: string): void {
    const { service, api } = this.setting
    warn(this.host, `sends ${service.name} a request to ${api.path} with ${what}, which is not simulated. ${remedy}`)
  }

  /** Sends what there is to send. */
  private advance(): void {
    const { draft } = this
    if (this.isOver) return
    if (draft === undefined) return this.requestDraft()
    if (draft instanceof Draft) {
      if (this.isServed) return this.finish(draft)
      return this.sendText(draft.upTo(this.generated))
    }
    if (!this.isServed) return
    this.close()
    void responseOf(draft.whole).then(this.setting.done)
  }

  private requestDraft(): void {
    if (this.isDraftRequested) return
    this.isDraftRequested = true
    const { outgoing, service, request, api, body, question } = this.setting
    const { round } = question.prompt
    const take = (whole: unknown): void => {
      const parsed = parseDeclared(whole, round)
      if (typeof parsed === 'string')
        this.host.refuse(
          `has an answer of ${service.name} under "respond" with ${parsed}`,
          'Give a text, { json: VALUE }, { toolCalls: [{ name: NAME, arguments: VALUE }] }, { toolRounds: NUMBER }, a list of these, or a whole body',
          '',
        )
      const unsupported = parsed && api.work === 'generates' ? unsupportedIn(body, question) : []
      if (unsupported.length > 0)
        this.warnOf(
          unsupported.join(' and '),
          'The answer ignores that. State its time and tokens at the llm-server, or declare the whole body under "respond"',
        )
      this.draft =
        parsed === undefined
          ? { whole }
          : new Draft(
              api.work === 'generates' ? question : { prompt: question.prompt },
              parsed,
              this.heading.id,
              this.seed,
            )
      this.advance()
    }
    const declared = outgoing.answers.of(service.name, `POST ${request.path}`, () => ({ ...request, body, round }))
    if (declared === undefined) take(undefined)
    else void Promise.resolve(declared).then(take)
  }

  private finish(draft: Draft): void {
    const { api, question, memory, maxOutput, done } = this.setting
    const { usage } = this.tokens
    const known = usage?.output ?? this.earlier?.output
    const output = Math.min(Math.max(known ?? usualOutput, this.generated), this.tokens.maxOutput)
    const { piece, ...said } = draft.finish(output, known !== undefined && output === maxOutput)
    const answer = { ...this.heading, ...said, ...(this.cacheUsage ?? uncached), output }
    if (usage !== undefined) memory.generated.set(question.prompt.hash, { seed: this.seed, output })
    question.answered?.(answer, this.setting.request.body.length)
    this.close()
    if (this.events === undefined) return done(plainResponse(api.write(answer), 200, this.fields))
    this.sendText(piece)
    this.send(this.events.end(answer))
    this.stream!.finish()
  }

  /** The response begins with the first token, so that an earlier failure still has its status. */
  private sendText(piece: string): void {
    if (this.stream === undefined) {
      this.stream = new BodyStream()
      this.send(this.events!.begin(this.cacheUsage ?? uncached))
      const headers = { 'content-type': 'text/event-stream; charset=utf-8', ...this.fields }
      this.setting.done({ status: 200, headers, body: noBytes, rest: this.stream })
    }
    if (piece !== '') this.send(this.events!.text(piece))
  }

  private send(text: string): void {
    this.stream!.receive(Buffer.from(text))
  }
}
