import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, expect, it } from 'vitest'
import { shareOfMachine, threadBudget, threadsOfMachine, type Share } from './machine.ts'

const gibibyte = 2 ** 30
const whole: Share = { cores: 64, memory: 256 * gibibyte }
const roots: string[] = []

afterEach(() => roots.splice(0).forEach((root) => rmSync(root, { recursive: true })))

/** What a process sees of its machine where these files are there. */
function shareWith(files: Readonly<Record<string, string>>): Share {
  const root = mkdtempSync(join(tmpdir(), 'meanwhile-machine-'))
  roots.push(root)
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), `${text}\n`)
  }
  return shareOfMachine(root, whole)
}

it('uses the whole machine where nothing limits it', () => {
  expect(shareWith({})).toEqual(whole)
  const unlimited = {
    'proc/self/cgroup': '0::/',
    'sys/fs/cgroup/cpu.max': 'max 100000',
    'sys/fs/cgroup/memory.max': 'max',
  }
  expect(shareWith(unlimited)).toEqual(whole)
})

it('keeps to the quota of a container, version 2 of control groups', () => {
  const container = {
    'proc/self/cgroup': '0::/',
    'sys/fs/cgroup/cpu.max': '250000 100000',
    'sys/fs/cgroup/memory.max': String(2 * gibibyte),
  }
  expect(shareWith(container)).toEqual({ cores: 3, memory: 2 * gibibyte })
})

it('keeps to the quotas of the groups around its own', () => {
  const job = {
    'proc/self/cgroup': '0::/jobs/job7/step0',
    'sys/fs/cgroup/jobs/job7/cpu.max': '400000 100000',
    'sys/fs/cgroup/jobs/job7/step0/cpu.max': 'max 100000',
    'sys/fs/cgroup/jobs/memory.max': String(64 * gibibyte),
    'sys/fs/cgroup/jobs/job7/memory.max': String(8 * gibibyte),
  }
  expect(shareWith(job)).toEqual({ cores: 4, memory: 8 * gibibyte })
})

it('keeps to the quota of a container, version 1, whose path is the one outside of it', () => {
  const container = {
    'proc/self/cgroup': '5:memory:/docker/abc\n3:cpu,cpuacct:/docker/abc\n1:name=systemd:/docker/abc',
    'sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us': '200000',
    'sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us': '100000',
    'sys/fs/cgroup/memory/memory.limit_in_bytes': String(gibibyte),
  }
  expect(shareWith(container)).toEqual({ cores: 2, memory: gibibyte })
  const unlimited = { ...container, 'sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us': '-1' }
  expect(shareWith(unlimited)).toEqual({ cores: 64, memory: gibibyte })
})

it('starts no more threads than there is memory for', () => {
  expect(threadsOfMachine({ cores: 64, memory: gibibyte })).toBe(4)
  expect(threadsOfMachine({ cores: 2, memory: 64 * gibibyte })).toBe(2)
  expect(threadsOfMachine({ cores: 8, memory: 1000 })).toBe(1)
})

it.each([
  [Infinity, undefined, { threads: 8, memory: 1536 }],
  [8192, undefined, { threads: 7, memory: 292, codeRangeSizeMb: 64 }],
  [8192, 2048, { threads: 2, memory: 2048, codeRangeSizeMb: 64 }],
  [6400, 4096, { threads: 1, memory: 3430, codeRangeSizeMb: 64 }],
  [600, undefined, { threads: 0, memory: 360, codeRangeSizeMb: 64 }],
  [-10, undefined, { threads: 0, memory: 64, codeRangeSizeMb: 64 }],
])('fits eight threads into %d MiB of address space, with the memory %s', (addressSpace, given, budget) => {
  expect(threadBudget(8, 1.25, given, { memory: 16_384, addressSpace })).toEqual(budget)
})
