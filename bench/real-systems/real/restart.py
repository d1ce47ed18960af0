"""Calls of grpc-js between two hosts, of which the server may restart. See programs.ts for what it reads and prints.

Its argument is the path of Node.js. The crash is silent: the client learns of it when the new kernel resets its connection.
"""
import asyncio, json, os, pathlib, subprocess, sys
from lab import Lab, address, drive, end_with_parent, fault_period

CLIENT, SERVER, PORT = 0, 1, 7000


def yield_to_relay() -> None:
    """Lowers the real-time priority of one end, whose burst of calls after the reset would delay the relay."""
    end_with_parent()
    if os.sched_getscheduler(0) == os.SCHED_RR:
        os.sched_setparam(0, os.sched_param(1))


async def measure(run: dict) -> tuple[Lab, dict[str, float]]:
    lab = Lab(2, lambda a, b: run['network.latency'], run['seed'])
    lab.upload = run.get('network.upload', lab.upload)

    async def start(role: str, host: int) -> subprocess.Popen:
        """Starts one end, and waits until it is ready."""
        lab.enter(host)
        command = [sys.argv[1], 'grpc.js', role, f'{address(SERVER)}:{PORT}', json.dumps(run)]
        process = subprocess.Popen(command, stdout=subprocess.PIPE, preexec_fn=yield_to_relay)
        if not await asyncio.to_thread(process.stdout.readline):
            sys.exit(f'The {role} of grpc-js did not start.')
        return process

    server, client = await start('server', SERVER), await start('client', CLIENT)
    if 'network.faults' in run:
        at, duration = fault_period(run)
        await asyncio.sleep(at)
        lab.partitioned = {CLIENT, SERVER}
        asyncio.get_running_loop().call_later(duration, lab.partitioned.clear)
        lab.boot(SERVER)
        server.kill()
        server = await start('server', SERVER)
        if not lab.partitioned:
            sys.exit('The server of grpc-js started after the end of the fault: use an idle machine.')
    metrics = json.loads(await asyncio.to_thread(client.stdout.readline))
    server.kill()
    return lab, metrics


package = json.loads(pathlib.Path('node_modules/@grpc/grpc-js/package.json').read_text())
drive('grpc-js ' + package['version'], measure)
