"""The README's sweep in SimPy. Prints the Report of ../report.ts."""
import json, random, simpy


def run(threads, clients, warm_up=20.0, horizon=120.0):
    env = simpy.Environment()
    pool, core = simpy.Resource(env, threads), simpy.Resource(env, 1)
    times = []

    def client():
        timeout, exponential = env.timeout, random.expovariate
        while True:
            yield timeout(exponential(10.0))
            sent = env.now
            thread = pool.request()
            yield thread
            turn = core.request()
            yield turn
            yield timeout(exponential(500.0))
            core.release(turn)
            yield timeout(exponential(125.0))
            pool.release(thread)
            if env.now >= warm_up:
                times.append(env.now - sent)

    for _ in range(clients):
        env.process(client())
    env.run(horizon)
    times.sort()
    return {
        'throughput': len(times) / (horizon - warm_up),
        'meanLatency': sum(times) / len(times),
        'p99Latency': times[int(0.99 * len(times))],
    }


random.seed(1)
points = [{'threads': threads, 'clients': clients} for threads in range(1, 7) for clients in (16, 32)]
print(json.dumps({'points': [{'point': point, 'runs': [run(**point) for _ in range(10)]} for point in points]}))
