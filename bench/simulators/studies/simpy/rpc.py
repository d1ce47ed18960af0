"""rpc/retries in ordinary SimPy. Prints the Report of ../report.ts."""
import itertools, json, random, statistics, simpy


def run(semantics, reply_loss, warm_up=11, horizon=55):
    env = simpy.Environment()
    attempts = {'maybe': 1, 'exactly-once': float('inf')}.get(semantics, 4)
    filters = semantics in ('at-most-once', 'exactly-once')
    calls, latencies = [], []

    def attempt(call, reply):
        if random.random() < 0.1: return
        yield env.timeout(0.005)
        if not (filters and call['executions']):
            yield env.timeout(call['work'])
            call['executions'] += 1
        if random.random() < reply_loss: return
        yield env.timeout(0.005)
        if not reply.triggered: reply.succeed()

    def caller():
        start, reply = env.now, env.event()
        call = {'work': random.expovariate(1000), 'executions': 0, 'transmissions': 0}
        while True:
            call['transmissions'] += 1
            env.process(attempt(call, reply))
            yield reply | env.timeout(0.1)
            if reply.triggered or call['transmissions'] >= attempts: break
            yield env.timeout(random.uniform(0, min(1, 0.025 * 2 ** call['transmissions'])))
        if env.now < warm_up: return
        calls.append(call)
        if reply.triggered: latencies.append(env.now - start)

    def arrivals():
        while True:
            yield env.timeout(random.expovariate(200))
            env.process(caller())

    env.process(arrivals())
    env.run(horizon)
    means = {k: statistics.fmean(c[k] for c in calls) for k in ('transmissions', 'executions')}
    return {**means, 'success': len(latencies) / len(calls), 'meanLatency': statistics.fmean(latencies)}


random.seed(1)
factors = ['semantics', 'replyLoss']
points = itertools.product(['maybe', 'at-least-once', 'at-most-once', 'exactly-once'], [0, 0.1, 0.2, 0.3, 0.4])
rows = [{'point': dict(zip(factors, point)), 'runs': [run(*point) for _ in range(10)]} for point in points]
print(json.dumps({'points': rows}))
