import { describe, expect, it } from 'vitest'
import { bundleOf, runCode } from '../testing/run-code.ts'

const bundle = await bundleOf(`const { ACTION, BODY } = process.env
  const response = await fetch('http://aws/', { method: 'POST', headers: { 'X-Amz-Target': 'AmazonSQS.' + ACTION }, body: BODY })
  console.log(await response.text())`)
const parts = { app: { calls: 'aws' }, aws: { part: 'station', work: 'deterministic(10ms)' } }
const env = (ACTION: string, body = {}): Record<string, string> => ({ ACTION, BODY: JSON.stringify(body) })

describe('a part that is called as Amazon SQS', () => {
  it.each([
    ['SendMessage', { MessageBody: 'abc' }],
    ['SendMessageBatch', { Entries: [{ Id: '1', MessageBody: 'abc' }] }],
  ])('answers %s with the checksum', async (action, body) => {
    const { log } = await runCode(bundle, { parts, box: { env: env(action, body) } })
    // From the test suite of RFC 1321.
    expect(log[0]).toMatch(/^10 .*"MD5OfMessageBody":"900150983cd24fb0d6963f7d28e17f72"/)
  })

  it('has no messages to receive, and warns of that', async () => {
    const { log, remarks } = await runCode(bundle, { parts, box: { env: env('ReceiveMessage') } })
    expect(log).toEqual(['10 {}'])
    expect(remarks![0]!.text).toMatch(/receives no messages from aws.* not simulated.*"respond"/)
  })

  it('gives the messages that "respond" declares', async () => {
    const box = { env: env('ReceiveMessage'), respond: { aws: { '/': { Messages: [] } } } }
    expect((await runCode(bundle, { parts, box })).log).toEqual(['10 {"Messages":[]}'])
  })
})
