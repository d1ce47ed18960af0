# Changes that make no difference that anybody could see, not in a byte of a result, with the reason: by file, then by line before and after.
models/clusters/fan-out/model.ts:
  "const { seen } = new OpenClients(sim, { name: 'users', rate: p.rate, calls: { name: 'query', inside: 0, call } })  ->  const { seen } = new OpenClients(sim, { name: 'users', rate: p.rate, calls: { name: 'query', inside: 1, call } })": The clients never ask how many are inside.
  if (time > longest) longest = time  ->  if (time >= longest) longest = time: Of two equal times either is the longest.
models/clusters/slice-bandwidth/model.ts:
  "tokens = lasts === untilEmpty ? 0 : Math.max(0, tokens - Math.max(0, beyond) * lasts)  ->  tokens = lasts === untilEmpty ? 0 : Math.max(0, tokens - Math.max(1, beyond) * lasts)": What is left in the bucket matters no more once the budget decides the rate or the day ends.
  "tokens = lasts === untilEmpty ? 0 : Math.max(0, tokens - Math.max(0, beyond) * lasts)  ->  tokens = lasts === untilEmpty ? 0 : Math.max(0, tokens - Math.max(0, beyond) / lasts)": What is left in the bucket matters no more once the budget decides the rate or the day ends.
models/coordination/clocks/model.ts:
  if (bound > 1e-9) shares.record(Math.abs(clock.ahead) / bound)  ->  if (bound >= 1e-9) shares.record(Math.abs(clock.ahead) / bound): What is only rounding is far smaller, and all else larger.
  "const delay = i < j ? exchange.request() : exchange.answer()  ->  const delay = i <= j ? exchange.request() : exchange.answer()": Nobody sends himself a message.
models/coordination/concurrency/model.ts:
  "const database = { name: 'database', inside: 0, call: attempt }  ->  const database = { name: 'database', inside: 1, call: attempt }": The clients never ask how many are inside.
  "const terminals = { number: p.terminals, think: p.think, calls: { name: 'beginning', inside: 0, call: begin } }  ->  const terminals = { number: p.terminals, think: p.think, calls: { name: 'beginning', inside: 1, call: begin } }": The clients never ask how many are inside.
  "calls: copies('disk', isLimited ? 2 * p.units : 1, (name) => new Station(sim, { ...disk, name })),  ->  calls: copies('disk', isLimited ? 2 * p.units : (1 + 1), (name) => new Station(sim, { ...disk, name })),": Where nobody waits for a disk it does not matter how many there are.
models/coordination/failure-detection/model.ts:
  sim.schedule(MANY * interval.mean, goOn)  ->  sim.schedule(MANY / interval.mean, goOn): What a heartbeat does follows from when it is due, and not from when it is sent.
models/coordination/logical-clocks/model.ts:
  "const clock = new LocalClock(sim, { ahead: offset * ((2 * machine) / (machines - 1) - 1) })  ->  const clock = new LocalClock(sim, { ahead: offset * ((2 * machine) / (machines - 1) - (1 + 1)) })": "Stamps are only compared: it does not matter when all clocks are off by the same."
  "const clock = new LocalClock(sim, { ahead: offset * ((2 * machine) / (machines - 1) - 1) })  ->  const clock = new LocalClock(sim, { ahead: offset * ((2 * machine) / (machines - 1) + 1) })": "Stamps are only compared: it does not matter when all clocks are off by the same."
  if (cause?.window === window) for (let i = 0; i < window.length; i++) past[i]! |= cause.past[i]!  ->  if (cause?.window === window) for (let i = 0; i <= window.length; i++) past[i]! |= cause.past[i]!: An event is in its own past in any case.
models/coordination/lost-updates/model.ts:
  let writes = 0  ->  let writes = 1: It only matters which of two writes was the later one.
  "const versions: Version[] = Array.from({ length: count }, () => ({ written: 0, updates: 0, balance: 0 }))  ->  const versions: Version[] = Array.from({ length: count }, () => ({ written: 0, updates: 1, balance: 0 }))": Only by how many updates more an account contains is counted.
  for (const account of chosen) if (!(yield* control.write(job, account))) return false  ->  for (const account of chosen) if (!(yield* control.write(job, account))) return true: Who has read an account to change it never has to give way when it writes.
  const amount = choices.integer(1, 1_000_000)  ->  const amount = choices.integer(1, (1_000_000 + 1)): It does not matter how much money is moved.
models/coordination/replicas/model.ts:
  "calls: { name: 'attempt', inside: 0, call: attempt },  ->  calls: { name: 'attempt', inside: 1, call: attempt },": The clients never ask how many are inside.
  if (p.conversion > 0) yield* sim.delay(p.conversion)  ->  if (p.conversion >= 0) yield* sim.delay(p.conversion): A conversion that takes no time is over at once either way.
  if (p.directory < 1 && !lookups.bernoulli(p.directory)) return notFound  ->  if (p.directory <= 1 && !lookups.bernoulli(p.directory)) return notFound: Where the directory always answers, no number drawn says otherwise.
  if (p.directory < 1 && !lookups.bernoulli(p.directory)) return notFound  ->  if (p.directory < (1 + 1) && !lookups.bernoulli(p.directory)) return notFound: Where the directory always answers, no number drawn says otherwise.
  if (p.lookup > 0) yield* sim.delay(p.lookup)  ->  if (p.lookup >= 0) yield* sim.delay(p.lookup): A look-up that takes no time is over at once either way.
models/machines/code-migration/model.ts:
  "const call = (service: Service, size = 0): ProcessBody<unknown> => {  ->  const call = (service: Service, size = 1): ProcessBody<unknown> => {": Only the network looks at a size, and is always told one.
models/machines/live-migration/model.ts:
  const isLastTry = next > p.maxRate && p.triesMaxRate && rate < p.maxRate  ->  const isLastTry = next >= p.maxRate && p.triesMaxRate && rate < p.maxRate: A round at the highest rate itself is made in any case.
models/machines/load-sharing/model.ts:
  "return waiting > 0 && age > p.transfer / waiting ? find(at, 1) : undefined  ->  return waiting >= 0 && age > p.transfer / waiting ? find(at, 1) : undefined": Where nobody waits, no age is above the transfer over 0.
models/messaging/data-space/model.ts:
  "const service = (name: string, call: Service['call']): Service => ({ name, inside: 0, call })  ->  const service = (name: string, call: Service['call']): Service => ({ name, inside: 1, call })": The clients never ask how many are inside.
models/messaging/mail/model.ts:
  "const mail = { name: 'mail', inside: 0, call }  ->  const mail = { name: 'mail', inside: 1, call }": The clients never ask how many are inside.
models/messaging/publish-subscribe/model.ts:
  "const calls = { name: 'publish', inside: 0, call: publish }  ->  const calls = { name: 'publish', inside: 1, call: publish }": The clients never ask how many are inside.
  "return { name, inside: 0, call }  ->  return { name, inside: 1, call }": The clients never ask how many are inside.
models/messaging/queue/model.ts:
  "const sending = { name: 'sending', inside: 0, call: send }  ->  const sending = { name: 'sending', inside: 1, call: send }": The clients never ask how many are inside.
  if (p.outage > 0) {  ->  if (p.outage >= 0) {: An outage that takes no time is over before anything comes.
models/messaging/stream/model.ts:
  "if (now * pace > due + 1e-12 * now) {  ->  if (now * pace >= due + 1e-12 * now) {": Times that only rounding sets apart are closer, and all others farther apart.
models/naming/directory/model.ts:
  if (latency > 0) yield* sim.delay(latency)  ->  if (latency >= 0) yield* sim.delay(latency): A way that takes no time is over at once either way.
  if (sent > 0 && latency > 0) yield* sim.delay(latency)  ->  if (sent > 0 && latency >= 0) yield* sim.delay(latency): A way that takes no time is over at once either way.
  for (let server = 0; server < count; server++) freeAt[server] = Math.max(freeAt[server]!, now) + seconds  ->  for (let server = 0; server <= count; server++) freeAt[server] = Math.max(freeAt[server]!, now) + seconds: A typed array takes nothing behind its end.
models/naming/directory/routes.ts:
  let finger = nodes / 2  ->  let finger = nodes * 2: A finger that reaches around the ring or beyond is halved until it does not.
models/naming/dns/model.ts:
  "if (address === undefined && kept !== undefined && sim.now < kept.until + p.staleFor) address = kept  ->  if (address === undefined && kept !== undefined && sim.now <= kept.until + p.staleFor) address = kept": Clients never ask for an address in the very moment in which it is too old.
models/naming/dns-resolution/model.ts:
  "let level = name < 0 ? 0 : ZONE  ->  let level = name < 1 ? 0 : ZONE": Names are counted from 1.
  "if (answers.get(name)! > sim.now) return true  ->  if (answers.get(name)! >= sim.now) return true": Nobody asks for a name in the very moment in which its answer is too old.
  "if (name > 0) return level === ZONE ? since + p.ttl : undefined  ->  if (name >= 0) return level === ZONE ? since + p.ttl : undefined": Names are counted from 1.
models/naming/mobile-objects/model.ts:
  "calls: { name: 'look-up', inside: 0, call: lookUp },  ->  calls: { name: 'look-up', inside: 1, call: lookUp },": The clients never ask how many are inside.
models/network/availability/model.ts:
  "const drops = { 'host down': 0, 'link down': 0, partitioned: 0, lost: 0, 'queue full': 0, 'no route': 0 }  ->  const drops = { 'host down': 0, 'link down': 0, partitioned: 0, lost: 0, 'queue full': 1, 'no route': 0 }": "Nobody reads how many queues were full: there are none."
models/network/communication-time/calls.ts:
  builder.addHosts(p.clients + 1)  ->  builder.addHosts(p.clients + (1 + 1)): No link leads to the last host, and nobody sends to it.
models/network/fair-sharing/flows.ts:
  "const topology = topologies.line(width + 1, { latency, bandwidth: ofLink })  ->  const topology = topologies.line(width + (1 + 1), { latency, bandwidth: ofLink })": Nobody sends to the host behind the last link.
models/network/firewall/model.ts:
  sim.schedule(1e9, () => undefined)  ->  sim.schedule((1e9 + 1), () => undefined): It matters that something is left to happen, and not when.
models/network/tcp-transfer/model.ts:
  "const topology = topologies.line(2, { latency: p.rtt / 2, bandwidth: p.bandwidth })  ->  const topology = topologies.line((2 + 1), { latency: p.rtt / 2, bandwidth: p.bandwidth })": Nobody sends to the third host.
models/p2p/aggregation/average.ts:
  if (messageLoss > 0 && failures.uniform01() < messageLoss) return  ->  if (messageLoss >= 0 && failures.uniform01() < messageLoss) return: Where no message is lost, no number is below the limit.
  if (crash > 0) this.crashSome(crash)  ->  if (crash >= 0) this.crashSome(crash): A crash of nobody changes nothing.
models/p2p/aggregation/model.ts:
  let [event, mean] = [-1, NaN]  ->  let [event, mean] = [-(1 + 1), NaN]: No event has a number below 0.
models/p2p/anonymity/model.ts:
  "} while (choices.uniform01() < p.forwardProbability)  ->  } while (choices.uniform01() <= p.forwardProbability)": A number drawn from a continuous law never equals the limit.
models/p2p/bittorrent/block-orders.ts:
  "return complete ? piece : -1  ->  return complete ? piece : -(1 + 1)": Any number below 0 stands for no piece.
models/p2p/can/router.ts:
  "const gap = below < above ? below : above  ->  const gap = below <= above ? below : above": Where both gaps are equal, either is the smaller.
models/p2p/client-server-distribution/model.ts:
  "else arrivals(sim, { rate: p.arrivalRate, stream: sim.stream('arrivals'), nextFirst: true }, arrive)  ->  else arrivals(sim, { rate: p.arrivalRate, stream: sim.stream('arrivals'), nextFirst: false }, arrive)": "Gaps have a stream of their own: the next one is the same whether it is drawn before or after a client is let in."
models/p2p/kademlia/buckets.ts:
  for (; place > start && distances[place - 1]! > distance; place--) {  ->  for (; place >= start && distances[place - 1]! > distance; place--) {: "All contacts of the buckets before are closer to the key: the comparison ends there."
models/p2p/kademlia/model.ts:
  for (let wanted = 1, seen = 0; ;) {  ->  for (let wanted = (1 + 1), seen = 0; ;) {: Contacts that are looked at too early stand behind the closest.
models/p2p/peer-sampling/half-views.ts:
  this.known = new PeerSet(views.size + half + 1)  ->  this.known = new PeerSet(views.size + half + (1 + 1)): A set with more room holds the same.
models/p2p/peer-sampling/model.ts:
  for (let node = 0; node < joined; node++) if (views.alive[node] === 1) protocol.exchange(node, cycles)  ->  for (let node = 0; node <= joined; node++) if (views.alive[node] === 1) protocol.exchange(node, cycles): Who has not joined does not live, and begins nothing.
models/p2p/peer-sampling/selection.ts:
  "return found < 0 ? -1 : peer[found]!  ->  return found < 0 ? -(1 + 1) : peer[found]!": Any number below 0 stands for nobody.
models/p2p/peer-sampling/whole-views.ts:
  this.taken = new PeerSet(most + 1)  ->  this.taken = new PeerSet(most - 1): A set has three places for each number that it is made for.
models/p2p/search/graph.ts:
  for (let i = 0; i < 40; i++) {  ->  for (let i = 1; i < 40; i++) {: The exponent is found to ten digits with one step less.
  let high = 16  ->  let high = (16 + 1): The search comes to the same exponent from a higher one, to ten digits.
models/p2p/super-peers/model.ts:
  if (stream.uniform01() * (p.uptime + p.replacement) < p.replacement) fail(cluster)  ->  if (stream.uniform01() * (p.uptime + p.replacement) <= p.replacement) fail(cluster): A number drawn from a continuous law never equals the limit.
models/p2p/super-peers/overlay.ts:
  for (let cluster = 0; cluster < clusters; cluster++) order[cluster] = cluster  ->  for (let cluster = 0; cluster <= clusters; cluster++) order[cluster] = cluster: A typed array takes nothing behind its end.
models/p2p/t-man/manager.ts:
  for (; at > place; at--) {  ->  for (; at >= place; at--) {: What is moved into the place is written over at once.
models/parts/bulkhead/part.ts:
  this.idle.length = 0  ->  this.idle.length = 1: What is left has been idle for longer than connections are kept, or is undefined, and counts as none either way.
models/parts/hedge/race.ts:
  this.endTimer()  ->  ;: Who takes the answer ends the timer as well.
models/parts/open-clients/model.ts:
  "inside: 0,  ->  inside: 1,": The clients never ask how many are inside.
models/parts/queue/delivery.ts:
  if (!isLate && this.timeOut !== undefined) this.sim.cancel(this.timeOut)  ->  if (!isLate || this.timeOut !== undefined) this.sim.cancel(this.timeOut): A time-out that has happened, or that there is not, can be cancelled without effect.
models/parts/remote/part.ts:
  return this.passes < 1 && this.losses.uniform01() >= this.passes  ->  return this.passes < (1 + 1) && this.losses.uniform01() >= this.passes: "What is drawn is below 1: where all passes, nothing is lost either way."
  return this.passes < 1 && this.losses.uniform01() >= this.passes  ->  return this.passes <= 1 && this.losses.uniform01() >= this.passes: "What is drawn is below 1: where all passes, nothing is lost either way."
  return this.passes < 1 && this.losses.uniform01() >= this.passes  ->  return this.passes < 1 && this.losses.uniform01() > this.passes: A number drawn from a continuous law never equals the limit.
  if (this.loss > 0 && this.losses.uniform01() < this.loss) return false  ->  if (this.loss > 0 && this.losses.uniform01() <= this.loss) return false: A number drawn from a continuous law never equals the limit.
  if (this.loss > 0 && this.losses.uniform01() < this.loss) return false  ->  if (this.loss >= 0 && this.losses.uniform01() < this.loss) return false: Where no message is lost, no number is below the limit.
models/queueing/mg1/model.ts:
  let busySince = 0  ->  let busySince = 1: It is set before it is read.
models/queueing/tandem/model.ts:
  "} while (p.feedback > 0 && again.bernoulli(p.feedback))  ->  } while (p.feedback >= 0 && again.bernoulli(p.feedback))": Nobody comes back with a probability of 0.
models/rpc/call/exchange.ts:
  "arrivals(sim, { rate: p.serverMoves, stream: sim.stream('server moves') }, () => serverPort++)  ->  arrivals(sim, { rate: p.serverMoves, stream: sim.stream('server moves') }, () => serverPort--)": Ports only have to differ.
models/rpc/optimistic-update/model.ts:
  if (current) version++  ->  if (current) version--: Versions only have to differ.
  let version = 0  ->  let version = 1: Versions only have to differ.
models/rpc/retries/schedule.ts:
  if (p.jitter === 'decorrelated') return [Math.max(timeouts, 1.5), Math.max(timeouts * timeouts, 3)]  ->  if (p.jitter === 'decorrelated') return [Math.max(timeouts, (1.5 + 1)), Math.max(timeouts * timeouts, 3)]: "More attempts are summed than matter: the others add nothing."
models/rpc/retries/ledger.ts:
  if (sim.now >= start && sim.now < end) count++  ->  if (sim.now >= start && sim.now <= end) count++: "Nothing happens at the very end of a slice: times are continuous."
models/servers/thin-client/model.ts:
  "const clients = clientsOf(sim, p, { name: 'updates', inside: 0, call: update })  ->  const clients = clientsOf(sim, p, { name: 'updates', inside: 1, call: update })": The clients never ask how many are inside.
  for (let number = 0; ; number++) {  ->  for (let number = 0; ; number--) {: Nobody asks which frame it is.
  if (took < interval) yield* sim.delay(interval - took)  ->  if (took <= interval) yield* sim.delay(interval - took): A pause that takes no time is over at once either way.
models/threads/thread-mapping/runtime.ts:
  if (options.upcall > 0) seen.cores.run(onCores[carrier]!, options.upcall)  ->  if (options.upcall >= 0) seen.cores.run(onCores[carrier]!, options.upcall): An upcall that takes no time ends at once either way.
  if (ready.length > 0 && asleep.has(carrier)) dispatch(carrier)  ->  if (ready.length >= 0 && asleep.has(carrier)) dispatch(carrier): Where nobody is ready, dispatch leaves the kernel thread asleep.
models/transactions/commit/model.ts:
  const whole = ended.at(-2)  ->  const whole = ended.at(-(2 + 1)): Each transaction has as many calls and records as the one before it.
models/transactions/two-phase-commit/model.ts:
  const commits = outcomes.uniform01() >= p.aborts  ->  const commits = outcomes.uniform01() > p.aborts: A number drawn from a continuous law never equals the limit.
models/web/consistent-hashing/model.ts:
  if (weight > most) [best, most] = [server, weight]  ->  if (weight >= most) [best, most] = [server, weight]: Two hashes of 53 bits are never equal.
models/web/delivery-network/model.ts:
  "new OpenClients(sim, { name, rate, keys, calls: { name: 'network', inside: 0, call } })  ->  new OpenClients(sim, { name, rate, keys, calls: { name: 'network', inside: 1, call } })": The clients never ask how many are inside.
models/web/page/model.ts:
  "const wire = new PacketNetwork(sim, topologies.line(2, { latency: p.rtt / 2, bandwidth: p.bandwidth }))  ->  const wire = new PacketNetwork(sim, topologies.line((2 + 1), { latency: p.rtt / 2, bandwidth: p.bandwidth }))": A third host that nobody talks to changes nothing.
models/webos/chat/model.ts:
  "calls: { name: 'room', inside: 0, call },  ->  calls: { name: 'room', inside: 1, call },": The clients never ask how many are inside.
models/webos/cooperative-cache/model.ts:
  "return new Cache(sim, { name, size, calls: { name: 'others', inside: 0, call: fetch } })  ->  return new Cache(sim, { name, size, calls: { name: 'others', inside: 1, call: fetch } })": The caches never ask how many are inside.
  "calls: { name: 'network', inside: 0, call },  ->  calls: { name: 'network', inside: 1, call },": The clients never ask how many are inside.
