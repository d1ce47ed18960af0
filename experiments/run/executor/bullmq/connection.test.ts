import { expect, it } from 'vitest'
import { passwordWarning, serverProblem } from './connection.ts'

it.each([
  ['redis_version:4.0.9\r\ncluster_enabled:0\r\n', 'it is version 4.0.9; 5.0 or newer is required.'],
  ['redis_version:7.0.15\r\ncluster_enabled:1\r\n', expect.stringContaining('it is in cluster mode')],
  ['redis_version:10.2.0\r\ncluster_enabled:0\r\n', undefined],
])('%j: %s', (info, problem) => expect(serverProblem(info)).toEqual(problem))

it.each([
  'redis://head:6379',
  'rediss://10.0.0.5',
  'redis://sim@head',
  'redis://:@head',
  'redis://head?password=',
  'redis://[2001:db8::1]:6379',
  'redis://localhost.example.org',
  'redis://127.0.0.1.example.org',
])('warns that %s is remote and has no password', (url) => {
  expect(passwordWarning(url)).toContain('Whoever can write to it can run code on this worker')
})

it.each([
  'redis://localhost:6379',
  'redis://127.0.0.1:6379/2',
  'redis://[::1]:6379',
  'redis://:secret@head:6379',
  'rediss://sim:secret@head',
  'redis://head?password=secret',
])('does not warn of %s', (url) => expect(passwordWarning(url)).toBeUndefined())
