import { expect, it } from 'vitest'
import { measured } from '../../../models/framework/real-programs/measured.ts'
import { compare } from './compare.ts'

it.each([
  'connection',
  'busy',
  'etcd',
  'replies',
  'overflow',
  'partition',
  'restart',
  'silence',
  'deadline',
  'reconnect',
] as const)(
  'up to a packet loss of 0.01 and within the known limits, every measured value of "%s" meets its aim',
  async (program) => {
    const misses = (await compare(program, measured[program])).filter(
      ({ isMet, setting, metric }) => !isMet && !setting.showsLimit && !setting.misses?.includes(metric),
    )
    expect(misses.filter(({ setting }) => Number(setting.parameters['network.packetLoss'] ?? 0) <= 0.01)).toEqual([])
  },
  600_000,
)
