// Clients and servers of grpc-js on loopback, with the example policies of gRPC's proposal A6.
// See programs.ts for what it reads and prints. restart.py runs it as `grpc.js server|client ADDRESS RUN` on two hosts.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import grpc from '@grpc/grpc-js'

const same = (bytes) => bytes
const exponential = (mean) => -mean * Math.log(1 - Math.random())
const seconds = (distribution) => Number(/[\d.]+/.exec(distribution))
const method = { path: '/bench.Bench/Call', requestDeserialize: same, responseSerialize: same }

/** The HTTP/2 sessions of Node.js refuse streams while 10 MB wait in them. */
const channelOptions = { 'grpc.enable_channelz': 0, 'grpc-node.max_session_memory': 1000 }

/** A run of `rpc/retries`, `parts/retry` or `parts/hedge` in the terms of gRPC. */
function settingOf(run) {
  if (run['hedge.like'] === undefined) {
    const backoff = {
      initialBackoff: `${run.backoffBase ?? 0.1}s`,
      maxBackoff: `${run.backoffCap ?? 1}s`,
      backoffMultiplier: 2,
    }
    const retryPolicy = { maxAttempts: run.attempts ?? 4, ...backoff, retryableStatusCodes: ['UNAVAILABLE'] }
    const work = () => 1000 * seconds(run.executionTime ?? run['server.work'] ?? 0.1)
    const rate = run.arrivalRate ?? run['clients.rate']
    return { rate, errors: run.errorShare, servers: run['server.copies'] ?? 1, work, policy: { retryPolicy } }
  }
  const hedgingPolicy = {
    maxAttempts: run['hedge.more'] + 1,
    hedgingDelay: '0.5s',
    nonFatalStatusCodes: ['UNAVAILABLE'],
  }
  const errors = Number(/share: ([\d.]+)/.exec(run.faults)[1])
  const work = () => exponential(1000)
  return { rate: run['clients.rate'], errors, servers: run['web.copies'], work, policy: { hedgingPolicy } }
}

/** Starts the server of a run at addresses whose port may be 0, and counts its attempts in `seen`. */
async function serve(run, wanted, seen = { attempts: 0 }) {
  const { errors, work } = settingOf(run)
  // Without channelz, forceShutdown leaves the connections open.
  const server = new grpc.Server({ ...channelOptions, 'grpc.enable_channelz': Number(/crash/.test(run.faults)) })
  // The first byte of a request says whether it counts, and the next four how long its reply is.
  function call({ request }, reply) {
    seen.attempts += request[0]
    if (Math.random() < errors) reply({ code: grpc.status.UNAVAILABLE })
    else setTimeout(() => reply(null, Buffer.alloc(request.readUInt32BE(1))), work())
  }
  server.addService({ call: method }, { call })
  const bind = (address) =>
    new Promise((resolve) => {
      const onBound = (_, port) => resolve(address.replace(/\d+$/, port))
      server.bindAsync(address, grpc.ServerCredentials.createInsecure(), onBound)
    })
  return { server, addresses: await Promise.all(wanted.map(bind)) }
}

/** Draws the class of a call, and the size of its reply. */
function drawClass({ class: shares = '', byClass }) {
  let left = 100 * Math.random()
  const [, name] = [...shares.matchAll(/(\w+) (\d+)%/g)].find(([, , share]) => (left -= share) < 0) ?? []
  return { name, replySize: name ? JSON.parse(byClass)[name].replySize : 1 }
}

/** The times of Poisson arrivals, s. The rate is a number, or has a gap: `steps(2/s, 0/s at 1s, 2/s at 30s)`. */
function* arrivals(rate, horizon) {
  const [, perSecond = rate, idleFrom, idleUntil] =
    /steps\((\d+)\/s, 0\/s at (\d+)s, \1\/s at (\d+)s\)/.exec(rate) ?? []
  for (let at = exponential(1 / perSecond); at < horizon; at += exponential(1 / perSecond))
    if (!(at >= idleFrom && at < idleUntil)) yield at
}

/** Makes the calls of a run, and counts them in `seen`. */
async function makeCalls(run, addresses, seen, onConnected = () => {}) {
  const { rate, policy } = settingOf(run)
  const config = {
    // The default is pick_first.
    ...(addresses.length > 1 && { loadBalancingConfig: [{ round_robin: {} }] }),
    methodConfig: [{ name: [{ service: 'bench.Bench' }], ...policy }],
    ...(run.maxTokens && { retryThrottling: { maxTokens: run.maxTokens, tokenRatio: run.tokenRatio } }),
  }
  const client = new grpc.Client(`ipv4:${addresses.join(',')}`, grpc.credentials.createInsecure(), {
    'grpc.service_config': JSON.stringify(config),
    'grpc.enable_http_proxy': 0,
    'grpc.use_local_subchannel_pool': 1,
    ...channelOptions,
  })
  await new Promise((resolve) => client.waitForReady(Date.now() + 20_000, resolve))
  onConnected()
  /** 1 within the measured time. As in the models, a call counts when it ends. */
  const counts = () => Number(now() >= run.warmUp && now() < run.horizon)
  const ask = () =>
    new Promise((resolve) => {
      const deadline = Date.now() + 1000 * (run.deadline ?? 30)
      const began = now()
      const { name, replySize } = drawClass(run)
      const request = Buffer.alloc(5, counts())
      request.writeUInt32BE(replySize, 1)
      const call = client.makeUnaryRequest(method.path, same, same, request, { deadline }, (error) => {
        resolve()
        if (!counts()) return
        for (const tally of name ? [seen, (seen.byClass[name] ??= noCalls())] : [seen]) {
          tally.calls++
          if (!error) tally.successes++
          if (!error) tally.time += now() - began
        }
      })
      // grpc-js reports the retries in the headers of the reply, or in the status of a call without a reply.
      const countRetries = (metadata) =>
        (seen.retries += counts() * (metadata.get('grpc-previous-rpc-attempts')[0] ?? 0))
      call.on('metadata', countRetries).on('status', ({ metadata }) => countRetries(metadata))
    })
  const start = performance.now()
  const now = () => (performance.now() - start) / 1000
  async function closedLoop() {
    const mean = 1000 * seconds(run.think)
    const think = () => sleep(run.think.startsWith('exponential') ? exponential(mean) : mean)
    for (await think(); now() < run.horizon; await think()) await ask()
  }
  const asked = Array.from({ length: run.clients ?? 0 }, closedLoop)
  for (const at of run.clients ? [] : arrivals(rate, run.horizon)) {
    await sleep(Math.max(0, start + 1000 * at - performance.now()))
    asked.push(ask())
  }
  await Promise.all(asked)
  client.close()
}

const noCalls = () => ({ calls: 0, attempts: 0, retries: 0, successes: 0, time: 0, byClass: {} })

async function load(run) {
  const { rate, servers } = settingOf(run)
  const seen = noCalls()
  const wanted = Array.from({ length: servers }, (_, i) => `127.0.0.${i + 1}:0`)
  let { server, addresses } = await serve(run, wanted, seen)
  /** The server closes its connections, and its port refuses new ones until the fault ends. */
  async function crash() {
    const [, at, duration] = /crash.*at: (\d+)s, for: (\d+)s/.exec(run.faults) ?? []
    if (at === undefined) return
    await sleep(1000 * at)
    server.forceShutdown()
    await sleep(1000 * duration)
    server = (await serve(run, addresses, seen)).server
  }
  let restarted
  await makeCalls(run, addresses, seen, () => (restarted = crash()))
  await restarted
  server.forceShutdown()
  const transmissions = seen.attempts / seen.calls
  const success = seen.successes / seen.calls
  const metrics = run.faults
    ? { ...(run['hedge.like'] && { 'web.calls': transmissions * rate }), 'clients.success': success }
    : { transmissions, success, ...(run.clients && { throughput: seen.successes / (run.horizon - run.warmUp) }) }
  console.log(JSON.stringify({ id: run.id, ...metrics }))
}

/** Prints a line when it is ready. The client counts the attempts, because some never reach the server. */
async function runOneEnd(role, address, run) {
  const onReady = () => console.log('ready')
  if (role === 'server') return onReady(await serve(run, [address]))
  const seen = noCalls()
  await makeCalls(run, [address], seen, onReady)
  const { calls, retries, successes, time } = seen
  const metrics = { transmissions: 1 + retries / calls, success: successes / calls, meanLatency: time / successes }
  const { small } = seen.byClass
  const ofSmall = small && {
    'successByClass[small]': small.successes / small.calls,
    'meanLatencyByClass[small]': small.time / small.successes,
  }
  console.log(JSON.stringify(ofSmall ?? metrics))
}

const [role, address, runAsJson] = process.argv.slice(2)
if (role) await runOneEnd(role, address, JSON.parse(runAsJson))
else {
  const { version } = createRequire(import.meta.url)('@grpc/grpc-js/package.json')
  console.log(JSON.stringify({ version: `grpc-js ${version}` }))
  const delays = monitorEventLoopDelay({ resolution: 10 })
  delays.enable()
  await Promise.all(JSON.parse(readFileSync(0, 'utf8')).map(load))
  console.log(JSON.stringify({ lateness: delays.mean / 1e9 - 0.01 }))
}
