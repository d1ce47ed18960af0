import { expect, it } from 'vitest'
import { serverProblem } from './connection.ts'

it.each([
  ['redis_version:4.0.9\r\ncluster_enabled:0\r\n', 'it is version 4.0.9; 5.0 or newer is required.'],
  ['redis_version:7.0.15\r\ncluster_enabled:1\r\n', expect.stringContaining('it is in cluster mode')],
  ['redis_version:10.2.0\r\ncluster_enabled:0\r\n', undefined],
])('%j: %s', (info, problem) => expect(serverProblem(info)).toEqual(problem))
