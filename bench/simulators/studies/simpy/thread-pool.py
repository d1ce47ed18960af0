"""threads/thread-pool in ordinary SimPy. Prints the Report of ../report.ts."""
import itertools, json, random, statistics, simpy


def run(context_switch, crowding, threads, warm_up=5, horizon=25):
    env = simpy.Environment()
    pool, core = simpy.Resource(env, threads), simpy.Resource(env, 1)
    times = []

    def client():
        while True:
            sent = env.now
            with pool.request() as thread:
                yield thread
                with core.request() as turn:
                    yield turn
                    switch = 0 if threads == 1 else context_switch + crowding * len(core.queue)
                    yield env.timeout(switch + random.expovariate(1 / 0.002))
                yield env.timeout(random.expovariate(1 / 0.008))
            if env.now >= warm_up:
                times.append(env.now - sent)

    for _ in range(256):
        env.process(client())
    env.run(horizon)
    return {'throughput': len(times) / (horizon - warm_up), 'meanLatency': statistics.fmean(times)}


random.seed(1)
factors = ['contextSwitch', 'crowding', 'threads']
points = itertools.product([0, 200e-6, 1e-3], [0, 20e-6], [1, 2, 4, 8, 16, 32, 64, 128])
rows = [{'point': dict(zip(factors, point)), 'runs': [run(*point) for _ in range(5)]} for point in points]
print(json.dumps({'points': rows}))
