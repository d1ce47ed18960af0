"""A thread pool with a small listen backlog, on loopback or behind the relay.

See programs.ts for what it reads and prints. Clients and server are threads, so the event loop only relays packets.
"""
import asyncio, contextlib, math, os, platform, random, re, socket, statistics, threading, time
from collections.abc import Callable
from lab import Lab, address, drive, now, poisson

PORT = 7000
# Clients then send from 127.0.0.1. With one address for both ends, the round-trip times that the kernel caches for the
# server's sockets, which include the stalls, would lengthen the time-outs of the clients.
LOOPBACK = '127.0.0.2'
MESSAGE = bytes(100)


def start_thread(task: Callable[[], None]) -> None:
    """The thread inherits the present namespace."""
    threading.Thread(target=task, daemon=True).start()


def request(server: tuple[str, int], connect_timeout: float | None) -> bool:
    """Whether the reply has come."""
    try:
        with socket.socket() as connection:
            connection.settimeout(connect_timeout)
            connection.connect(server)
            connection.settimeout(None)
            connection.sendall(MESSAGE)
            return connection.recv(len(MESSAGE)) == MESSAGE
    except (TimeoutError, ConnectionError):
        return False


async def measure(run: dict) -> tuple[Lab, dict[str, float]]:
    # Each core has a timer wheel. With several, the SYNs of one tick would come in as many bursts, whose overlap on
    # loopback depends on the machine and its load.
    cores = sorted(os.sched_getaffinity(0))
    os.sched_setaffinity(0, {cores[run['id'] % len(cores)]})
    lab, draws = Lab(2, lambda a, b: run.get('network.latency', 0), run['seed']), random.Random(f'times {run["seed"]}')
    start, end = now() + run['warmUp'], now() + run['horizon']
    is_remote = 'network.latency' in run
    server = (address(1) if is_remote else LOOPBACK, PORT)
    times, failures = [], []

    def sleep(distribution: str) -> None:
        name, mean = re.fullmatch(r'(deterministic|exponential)\((.*)\)', distribution).groups()
        duration = float(mean) * (draws.expovariate(1) if name == 'exponential' else 1)
        due = now() + duration
        time.sleep(duration)
        lab.note_lateness(due)

    def serve() -> None:
        while True:
            with contextlib.suppress(ConnectionError), listener.accept()[0] as connection:
                if connection.recv(len(MESSAGE)):
                    sleep(run['blocking'])
                    connection.sendall(MESSAGE)

    def ask() -> None:
        """As in the model, a request counts if it ends in the measured time."""
        began = now()
        outcomes = times if request(server, run.get('connectTimeout')) else failures
        if start < now() < end:
            outcomes.append(now() - began)

    def closed_loop() -> None:
        while now() < end:
            sleep(run['think'])
            ask()

    lab.enter(1)
    listener = socket.create_server(server, backlog=run['backlog'])
    for _ in range(run['poolSize']):
        start_thread(serve)
    lab.enter(0 if is_remote else 1)
    for _ in range(run.get('clients', 0)):
        start_thread(closed_loop)
    if 'arrivalRate' in run:
        async for _ in poisson(run['arrivalRate'], end, run['seed']):
            start_thread(ask)
    await asyncio.sleep(end - now())
    gives_up = 'connectTimeout' in run or 'clients' in run
    rejection = {'rejection': len(failures) / (len(failures) + len(times))} if gives_up else {}
    p99 = sorted(times)[math.ceil(0.99 * len(times)) - 1]
    return lab, {'meanLatency': statistics.mean(times), 'p99Latency': p99, **rejection}


drive('Linux ' + '.'.join(platform.release().split('.')[:2]), measure)
