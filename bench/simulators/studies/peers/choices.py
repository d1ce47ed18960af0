"""The model of guide 7 in SimPy. Prints the Report of ../report.ts."""
import json, random, simpy


def run(warm_up=200.0, horizon=12500.0):
    env = simpy.Environment()
    servers = [simpy.Resource(env, 1) for _ in range(20)]
    times = []
    timeout, exponential, uniform = env.timeout, random.expovariate, random.random

    def job():
        start = env.now
        i = int(uniform() * 20)
        a, b = servers[i], servers[(i + 1 + int(uniform() * 19)) % 20]
        server = b if len(b.users) + len(b.queue) < len(a.users) + len(a.queue) else a
        turn = server.request()
        yield turn
        yield timeout(exponential(1.0))
        server.release(turn)
        if env.now >= warm_up:
            times.append(env.now - start)

    def source():
        while True:
            yield timeout(exponential(16.0))
            env.process(job())

    env.process(source())
    env.run(horizon)
    times.sort()
    return {'meanTime': sum(times) / len(times), 'p99Time': times[int(0.99 * len(times))]}


random.seed(1)
print(json.dumps({'points': [{'point': {}, 'runs': [run() for _ in range(10)]}]}))
