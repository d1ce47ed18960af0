"""Hosts in network namespaces of their own, joined by a relay that delays and loses their packets.

Each host has loopback and one TUN device, whose other end is the relay. So it reaches only the hosts of its run.
The namespaces have no names: the kernel removes them when the run and its programs have ended.
"""
import asyncio, ctypes, fcntl, heapq, itertools, json, math, multiprocessing, os, random, re, selectors, signal, socket
import statistics, struct, subprocess, sys, time

CLONE_NEWNET, PR_SET_PDEATHSIG, TUNSETIFF, TUN_WITHOUT_HEADER = 0x40000000, 1, 0x400454CA, 0x1001
libc = ctypes.CDLL(None, use_errno=True)
now = time.monotonic


def address(host):
    return f'192.0.2.{host + 1}'


def end_with_parent():
    libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


class Lab:
    def __init__(self, hosts, latency, seed):
        """`latency(a, b)` is the time from one host to another, s."""
        self.latency, self.loss, self.draws = latency, 0, random.Random(f'loss {seed}')
        self.namespaces, self.tuns, self.in_flight, self.order = {}, {}, [], itertools.count()
        self.timers, self.lateness = 0, 0
        # The bandwidth of each uplink, bit/s, and the time until which it is busy. Its queue has no limit.
        self.upload, self.busy_until = math.inf, [0] * hosts
        # These hosts cannot reach each other.
        self.partitioned = set()
        for host in range(hosts):
            self.boot(host)

    def boot(self, host: int) -> None:
        """Gives a host a new namespace, which knows none of its earlier connections."""
        if host in self.tuns:
            asyncio.get_running_loop().remove_reader(self.tuns[host])
            os.close(self.tuns[host])
            os.close(self.namespaces[host])
        if libc.unshare(CLONE_NEWNET) != 0:
            sys.exit('Cannot make a network namespace. Run the bench as root, or allow user namespaces.')
        self.namespaces[host] = os.open('/proc/self/ns/net', os.O_RDONLY)
        tun = self.tuns[host] = os.open('/dev/net/tun', os.O_RDWR | os.O_NONBLOCK)
        fcntl.ioctl(tun, TUNSETIFF, struct.pack('16sH22x', b'link0', TUN_WITHOUT_HEADER))
        commands = [
            'link set lo up',
            f'address add {address(host)}/24 dev link0',
            'link set link0 up txqueuelen 10000',
            'route replace 192.0.2.0/24 dev link0 congctl cubic',
        ]
        subprocess.run(['ip', '-batch', '-'], input='\n'.join(commands), text=True, check=True)
        asyncio.get_running_loop().add_reader(tun, self.forward, host)

    def enter(self, host):
        """Puts the next sockets and programs on a host."""
        if libc.setns(self.namespaces[host], CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), 'setns')

    async def connect(self, host, to, port):
        self.enter(host)
        connection = socket.socket(proto=socket.IPPROTO_TCP)  # For such a socket, asyncio turns Nagle's algorithm off.
        connection.setblocking(False)
        await asyncio.get_running_loop().sock_connect(connection, (to, port))
        return await asyncio.open_connection(sock=connection, limit=1 << 20)

    def forward(self, host):
        while True:
            try:
                packet = os.read(self.tuns[host], 2000)
            except BlockingIOError:
                return
            to = packet[19] - 1
            if {host, to} <= self.partitioned:
                continue
            if packet[0] == 0x45 and 0 <= to < len(self.tuns) and self.draws.random() >= self.loss:
                self.busy_until[host] = max(now(), self.busy_until[host]) + 8 * len(packet) / self.upload
                due = self.busy_until[host] + self.latency(host, to)
                heapq.heappush(self.in_flight, (due, next(self.order), to, packet))
                asyncio.get_running_loop().call_at(due, self.deliver)

    def deliver(self):
        due, _, to, packet = heapq.heappop(self.in_flight)
        self.note_lateness(due)
        os.write(self.tuns[to], packet)

    def note_lateness(self, due: float) -> None:
        """A timer has just expired."""
        self.timers += 1
        self.lateness += now() - due


async def poisson(rate, until, seed):
    """Yields at the times of a Poisson process."""
    draws, due = random.Random(seed), now()
    while (due := due + draws.expovariate(rate)) < until:
        await asyncio.sleep(due - now())
        yield


def fault_period(run: dict) -> tuple[int, int]:
    """The start and the duration of the only fault of a run, s."""
    start, duration = re.search(r'at: (\d+)s, for: (\d+)s', run['network.faults']).groups()
    return int(start), int(duration)


def latencies(operation, times, suffix=''):
    p99 = sorted(times)[math.ceil(0.99 * len(times)) - 1]
    return {f'{operation}.meanLatency{suffix}': statistics.mean(times), f'{operation}.p99Latency{suffix}': p99}


def drive(version, measure):
    """Gives each run a process, and prints what programs.ts expects. `measure(run)` returns its lab and its metrics."""

    def one(run):
        end_with_parent()
        # The timers of epoll have whole milliseconds, and those of select microseconds.
        loop = asyncio.SelectorEventLoop(selectors.SelectSelector())
        lab, metrics = loop.run_until_complete(asyncio.wait_for(measure(run), run['horizon'] + 60))
        lines = [{'id': run['id'], **metrics}, {'lateness': lab.lateness / lab.timers}]
        os.write(1, ''.join(json.dumps(line) + '\n' for line in lines).encode())

    print(json.dumps({'version': version}), flush=True)
    processes = [multiprocessing.get_context('fork').Process(target=one, args=[run]) for run in json.load(sys.stdin)]
    for process in processes:
        process.start()
    for process in processes:
        process.join()
    sys.exit(any(process.exitcode for process in processes))
