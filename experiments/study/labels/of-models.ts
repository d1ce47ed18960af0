import type { Table } from './table.ts'

/**
 * Labels of the parameters whose names do not speak for themselves, by model; `any` serves all bundled models. After
 * `|` follows a pattern for phrasing a value, with `#` in its place.
 */
export const parametersOfModels: Table = {
  any: `think: Think time; work: Service time; service: Service time; rate: Arrival rate; cpu: CPU time; disk: Disk time
    meanUp: Mean uptime; meanDown: Mean downtime; discipline: Scheduling discipline; alpha: Zipf exponent
    exponent: Zipf exponent; skew: Zipf exponent; points: Virtual nodes; quantum: Time slice; blocking: Blocking time
    loadPeriod: Time between load reports; loss: Loss rate; catalogue: Objects in the catalogue
    failedFraction: Share of failed nodes; missRatio: Cache miss ratio; corrupt: Corrupt members
    failsAt: Time of the failure; detection: Detection time; revolution: Disk rotation time; mss: Maximum segment size`,
  'clusters/borrowed-workstations': `work: Job length; ownerReturns: Return rate of the owner; ownerStays: Stay of the owner`,
  'clusters/dispatch': `policy: Balancing policy; rate: Requests per second; tLow: LARD low threshold; tHigh: LARD high threshold`,
  'clusters/fan-out': `leaves: Leaf servers; hedgeAfter: Hedging delay; needed: Replies needed; slowFrom: Slow query threshold`,
  'clusters/harvest-and-yield': `layout: Data layout; dead: Nodes down; dqPerNode: DQ per node; cost: DQ per query`,
  'clusters/map-reduce': `backup: Backup tasks; slowFraction: Share of stragglers; slowFactor: Slowdown of stragglers`,
  'clusters/slice-bandwidth': `threshold: Throttling threshold; wants: Bandwidth demand; dailyBytes: Daily quota; link: Link bandwidth`,
  'clusters/slices': `active: Share of active slices; processes: Processes per neighbour; scheduler: CPU sharing`,
  'clusters/task-graph': `graph: Task graph`,
  'clusters/tiers': `holds: Blocking calls`,
  'clusters/work-stealing': `attempts: Steal attempts; load: Load per machine`,
  'control/feedback': `startUp: Start-up time; min: Minimum servers; max: Maximum servers; start: Initial servers; sample: Sampling interval`,
  'control/interceptors': `rate: Calls per second; cost: Time per interceptor; meanwhile: Calls during a swap`,
  'coordination/clocks': `resync: Synchronisation interval`,
  'coordination/concurrency': `units: Hardware units; control: Concurrency control; multiprogramming: Concurrent transactions`,
  'coordination/failure-detection': `misses: Missed heartbeats; threshold: Phi threshold; interval: Heartbeat interval`,
  'coordination/logical-clocks': `stamps: Timestamps|# timestamps; offset: Clock offset`,
  'coordination/lost-updates': `compute: Transaction length; control: Concurrency control`,
  'coordination/raft-election': `minTimeout: Shortest time-out; maxTimeout: Longest time-out; heartbeat: Heartbeat interval
    crashAfter: Time until a leader crashes`,
  'coordination/redundancy': `needed: Machines needed`,
  'coordination/replicas': `quorum: Quorum rule; reads: Read quorum; writes: Write quorum; asks: Replicas asked`,
  'coordination/scalability': `pace: Pace of the processors; medium: Interconnect; rate: Throughput of one processor`,
  'coordination/stale-reads': `delays: Measured delays; after: Time from write to read; reads: Read quorum; writes: Write quorum`,
  'machines/code-migration': `action: Handling of the resource; accesses: Resource accesses; work: Run time`,
  'machines/live-migration': `hot: Hot memory`,
  'machines/load-sharing': `threshold: Queue length threshold`,
  'machines/monitor': `monitor: Virtualisation technique; sensitive: Share of sensitive instructions`,
  'machines/time-slices': `turns: Scheduler; window: Window length`,
  'messaging/consumer-group': `members: Consumers`,
  'messaging/data-space': `kinds: Tuple types; room: Tuple limit; places: Limit of waiting consumers`,
  'messaging/mail': `receiverUp: Receiver online time; receiverDown: Receiver offline time
    senderUp: Sender online time; senderDown: Sender offline time`,
  'messaging/publish-subscribe': `style: Dissemination; eventRate: Events per second`,
  'messaging/queue': `promise: Delivery guarantee; visibility: Visibility time-out`,
  'messaging/stream': `playoutDelay: Play-out delay; jitter: Network jitter`,
  'naming/directory': `strategy: Placement of names`,
  'naming/dns': `ttl: Time to live; clients: Clients per cache`,
  'naming/dns-resolution': `nsTtl: Time to live of referrals; ttl: Time to live`,
  'naming/mobile-objects': `strategy: Location scheme; callersWithin: Distance of callers`,
  'network/availability': `intensity: Fault intensity; bytes: Message size`,
  'network/communication-time': `tree: Broadcast tree|# tree; reply: Reply size; request: Request size; logpLatency: LogP latency`,
  'network/fair-sharing': `size: Flow size; rateLimit: Rate limit per flow; flowRate: Flows per second`,
  'network/firewall': `packets: Packets per second`,
  'network/link': `size: Packet size; room: Buffer size; roomBytes: Buffer memory; packetRate: Packets per second`,
  'network/random-access': `retry: Retransmission probability; crowd: Backlog of a collapse; access: Access protocol`,
  'network/shared-medium': `access: Access protocol; attempts: Offered load`,
  'network/switch': `queues: Place of the queues|# queues; load: Load per port`,
  'network/tcp-transfer': `congestion: Congestion control`,
  'p2p/anonymity': `rounds: Observed paths`,
  'p2p/bittorrent': `leecherChoking: Choking policy; afterDownload: After the download`,
  'p2p/can': `placement: Zone placement|# zones`,
  'p2p/chord': `style: Lookup style; stabilisePeriod: Stabilisation period; fingersPerRound: Fingers per refresh`,
  'p2p/client-server-distribution': `slots: Concurrent downloads`,
  'p2p/epidemic': `interest: Stopping rule; k: Contacts before stopping`,
  'p2p/kademlia': `parallel: Parallel requests; style: Lookup style`,
  'p2p/mix': `kind: Kind of mix|# mix; batch: Batch size; pool: Pool size`,
  'p2p/onion-routing': `guards: Entry guards; corrupt: Corrupt relays`,
  'p2p/pastry': `digitBits: Bits per digit|# bits per digit; candidates: Candidates per entry; tablePeriod: Table repair period
    leafSetPeriod: Leaf set repair period; style: Lookup style`,
  'p2p/peer-sampling': `countedDegree: In-degree counted; swapper: Swap parameter; healer: Healing parameter
    removed: Share of nodes removed; view: View size`,
  'p2p/search': `graph: Topology|# graph; strategy: Search method; ttl: Hop limit`,
  'p2p/super-peers': `partners: Super-peers per cluster; uptime: Mean time to failure; ttl: Hop limit`,
  'p2p/t-man': `target: Topology; random: Random peers; view: View size`,
  'parts/open-clients': `rate: Requests per second`,
  'protocols/swim': `period: Protocol period; helpers: Ping-reqs per probe; spread: Piggyback factor`,
  'protocols/two-phase-commit': `noVote: Probability of a no vote; forcedWrite: Time of a forced write`,
  'queueing/closed-network': `population: Customers`,
  'queueing/fork-join': `task: Task time; branches: Parallel tasks`,
  'queueing/machine-repair': `working: Time to failure; repair: Repair time; repairmen: Repairers`,
  'queueing/priority': `bulkRate: Bulk arrival rate; normalRate: Normal arrival rate; urgentRate: Urgent arrival rate`,
  'queueing/staffing': `grade: Service grade`,
  'rpc/call': `latency: One-way delay; slots: Calls in flight`,
  'rpc/optimistic-update': `jitter: Jitter|# jitter`,
  'rpc/replication-stub': `pass: Replies awaited`,
  'rpc/retries': `semantics: Call semantics; sliceStart: Start of the observed interval
    sliceLength: Length of the observed interval; hedgeAfter: Hedging delay; jitter: Jitter|# jitter`,
  'servers/organisation': `organisation: Server architecture`,
  'servers/out-of-band': `channel: Channel for urgent data; bulkRate: Bulk messages per second`,
  'servers/state': `sharing: Clients per file; term: Lease term`,
  'servers/thin-client': `quota: Quota per client; faultyRate: Request rate of the faulty client; room: Admission limit`,
  'threads/thread-mapping': `mapping: Threading model; cpu: CPU time per step`,
  'threads/thread-pool': `contextSwitch: Context switch time; crowding: Switch time per runnable thread`,
  'transactions/orphans': `cleanup: Clean-up mechanism; rate: Crashes per second`,
  'transactions/two-phase-commit': `presumed: Presumed outcome|presumed #`,
  'web/cache': `policy: Eviction policy; capacity: Cache size`,
  'web/consistent-hashing': `scheme: Hashing scheme`,
  'web/delivery-network': `edges: Edge servers`,
  'web/page': `mode: Connection mode; cached: Share of cached files`,
  'web/request-routing': `edges: Edge servers`,
  'webos/chat': `members: Members per room`,
  'webos/offline-files': `offline: Time offline`,
  'webos/process-control': `guests: Guest processes`,
  'webos/rent-a-server': `threshold: Scale-out threshold; startDelay: Start-up time`,
  'webos/replica-choice': `choice: Replica selection`,
  'webos/server-choice': `policy: Selection mechanism; ttl: DNS time to live; arrivalRate: Requests per second`,
  'webos/shared-files': `policy: Consistency policy`,
}

/** Labels of the metrics whose names do not speak for themselves, by model; `any` serves all bundled models. */
export const metricsOfModels: Table = {
  any: `success: Success rate; hits: Hit ratio; meanTime: Mean response time; p50Time: Median response time
    p99Time: 99th percentile of response time; p999Time: 99.9th percentile of response time; speedUp: Speed-up
    meanCall: Mean call latency; p99Call: 99th percentile of call latency; response: Mean response time
    rejection: Rejection rate; refused: Rejection rate; waitProbability: Probability of waiting
    catchUp: Catch-up time; failedShare: Share of failed lookups; wrongShare: Share of wrong answers
    deadShare: Share of dead entries; uploadUse: Upload utilisation; downloadUse: Download utilisation
    found: Share of senders identified; effectiveSet: Size of the anonymity set; lowerBound: Lower bound of the makespan
    carried: Carried traffic; forces: Forced log writes; originRate: Origin requests per second
    completion: Completion time; fairness: Fairness index; stretch: Latency stretch; knee: Saturation point`,
  'clusters/dispatch': `busiest: Utilisation of the busiest server`,
  'clusters/fan-out': `slow: Share of slow queries; extraRequests: Hedged requests per leaf request`,
  'clusters/map-reduce': `copies: Backup tasks`,
  'clusters/slice-bandwidth': `cappedRate: Throttled rate; cappedAfter: Time until throttling`,
  'clusters/slices': `slowest: Slowdown of a parallel task; slowdown: Slowdown of a subtask; wait: Wake-up delay; share: CPU share`,
  'clusters/task-graph': `idle: Share of idle time`,
  'clusters/tiers': `waitingThreads: Blocked threads`,
  'clusters/work-stealing': `steals: Steals per task`,
  'control/feedback': `growth: Growth of the oscillation; settling: Settling time`,
  'coordination/failure-detection': `detection: Detection time; alarmRate: False alarms per second; alarms: False alarms per heartbeat`,
  'coordination/logical-clocks': `early: Messages received before sent; wrongOrder: Misordered causal pairs`,
  'coordination/lost-updates': `surviving: Share of surviving updates; wrongTotals: Share of wrong totals`,
  'coordination/raft-election': `splitShare: Share of split votes`,
  'coordination/redundancy': `unavailable: Unavailability; mttf: Mean time to failure`,
  'coordination/replicas': `unwritable: Share of failed writes; unreadable: Share of failed reads; writeTime: Write latency
    readTime: Read latency`,
  'coordination/scalability': `measured: Measured throughput`,
  'machines/code-migration': `total: Total time; away: Migration time; perAccess: Time per access; sent: Data sent`,
  'machines/live-migration': `total: Migration time; sent: Memory transferred; rounds: Pre-copy rounds`,
  'machines/load-sharing': `placed: Share of processes sent elsewhere`,
  'machines/time-slices': `deviation: Standard deviation of time slices; received: Time slices received`,
  'messaging/consumer-group': `largestShare: Share of the busiest consumer; lag: Consumer lag`,
  'messaging/data-space': `outRefused: Share of rejected tuples; inRefused: Share of rejected requests`,
  'messaging/mail': `canSend: Share of time able to send; canReceive: Share of time able to receive`,
  'messaging/publish-subscribe': `staleness: Notification delay; messageRate: Messages per second`,
  'messaging/queue': `effects: Effects per message; executed: Executions per message; sent: Deliveries per message`,
  'messaging/stream': `gaps: Share of packets not played`,
  'naming/dns': `stale: Share of stale answers; queries: Upstream queries per second`,
  'naming/dns-resolution': `topQueries: Top-level queries per second`,
  'naming/mobile-objects': `asked: Sites visited per lookup; meanUpdate: Update delay per move`,
  'network/address-translation': `cut: Share of flows cut off`,
  'network/availability': `availability: Host availability; delivered: Share of messages delivered`,
  'network/communication-time': `communicationShare: Share of time on the network`,
  'network/firewall': `largestRate: Capacity`,
  'network/link': `queueDrops: Drop rate`,
  'network/random-access': `untilCrowd: Time until collapse; backlog: Backlogged stations`,
  'network/tcp-transfer': `overhead: Latency over transmission time`,
  'p2p/aggregation': `variance: Remaining variance; mean: Mean of the values`,
  'p2p/bittorrent': `maxServed: Largest upload; contributorTime: Download time of contributors
    freeRiderTime: Download time of free riders; originShare: Share from the initial seeds; growth: Growth of the crowd
    downloadByUplink: Download time; downloadByChoker: Download time`,
  'p2p/can': `largestVolume: Largest zone over the mean; shareAtVolume: Share of zones of the counted volume`,
  'p2p/chord': `messages: Messages per lookup; timeouts: Time-outs per lookup; bandwidth: Traffic per node
    misledShare: Share of wrong successors`,
  'p2p/epidemic': `traffic: Messages per site; lastDelay: Cycles to the last site`,
  'p2p/kademlia': `messages: Messages per lookup; timeouts: Time-outs per lookup; bandwidth: Traffic per node`,
  'p2p/pastry': `messages: Messages per lookup; timeouts: Time-outs per lookup; bandwidth: Traffic per node
    deadLeafShare: Share of dead leaf set entries`,
  'p2p/peer-sampling': `deadLinks: Dead links per node; inDegreeSd: Standard deviation of in-degree
    shareAtDegree: Share of nodes of that in-degree; outsideLargest: Share of disconnected nodes
    components: Connected components; inDegreeMin: Minimum in-degree; inDegreeMax: Maximum in-degree`,
  'p2p/search': `messages: Messages per query; duplicates: Share of duplicates; busiest: Messages at the busiest node`,
  'p2p/super-peers': `aggregateLoad: Total traffic; superPeerLoad: Traffic per super-peer; clientLoad: Traffic per client
    served: Availability`,
  'p2p/t-man': `missing: Share of missing links; growth: Convergence speed`,
  'protocols/swim': `meanRemoval: Mean time to removal`,
  'protocols/two-phase-commit': `commitShare: Share of commits; meanDoubt: Mean time in doubt; meanBlocked: Mean time blocked
    meanDowntime: Downtime of the coordinator; inDoubt: Transactions in doubt`,
  'queueing/fork-join': `meanSyncDelay: Mean synchronisation delay`,
  'queueing/machine-repair': `meanDownTime: Mean downtime; meanWorking: Working machines`,
  'queueing/mmck': `blocking: Blocking probability`,
  'queueing/processor-sharing': `shortSlowdown: Slowdown of short jobs; longSlowdown: Slowdown of long jobs`,
  'queueing/tandem': `firstCustomers: Customers at the first station; secondCustomers: Customers at the second station
    thirdCustomers: Customers at the third station; emptyProbability: Share of time empty`,
  'rpc/call': `callerBlocked: Blocked time per call`,
  'rpc/optimistic-update': `calls: Total attempts`,
  'rpc/replication-stub': `messages: Requests per call`,
  'rpc/retries': `transmissions: Requests per call; executions: Executions per call; errorExecuted: Failed although executed
    tableSize: Duplicate table size; sliceRequests: Request rate in the interval; sliceGoodput: Goodput in the interval`,
  'servers/state': `relativeLoad: Relative consistency traffic; records: Leases or callbacks`,
  'threads/thread-mapping': `meanCycle: Mean cycle time`,
  'transactions/commit': `time: Transaction time; writes: Log writes`,
  'transactions/orphans': `orphans: Orphaned resources; delay: Clean-up delay; halfDone: Share of partial writes`,
  'transactions/two-phase-commit': `time: Commit time; messages: Messages per transaction; writes: Log writes`,
  'web/consistent-hashing': `largestShare: Largest load over the mean; spread: Coefficient of variation
    movedByJoin: Keys moved by a join; movedByLeave: Keys moved by a leave`,
  'web/page': `pageTime: Page load time; bytes: Data sent; opened: Connections opened`,
  'web/request-routing': `distance: Distance to the edge server; lost: Lost requests`,
  'webos/aliases': `largestShare: Largest load over the mean; spread: Coefficient of variation
    overloaded: Share of overloaded replicas`,
  'webos/offline-files': `conflicts: Files in conflict; replayed: Files replayed`,
  'webos/replica-choice': `serverTime: Time at the replica; reports: Load reports per second`,
  'webos/server-choice': `lost: Lost requests; delayed: Delayed requests; firstResponse: Response time of first requests
    laterResponse: Response time of later requests`,
  'webos/shared-files': `messages: Messages per second; fetches: Share of reads fetched`,
}
