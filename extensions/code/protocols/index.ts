/**
 * The protocols that parts speak besides plain HTTP, so that the user's code can keep its real client libraries. redis/
 * and postgres/ implement `Protocol` on the bytes of a socket; llm/ implements `HttpApi` on whole requests.
 * Each turns requests into jobs of the called part, which decides their duration and outcome. route.ts finds the server
 * behind `remote` parts, and the faults on the way. To add a protocol, list it here.
 * @module
 */
import type { Protocols } from '../network/part-server.ts'
import { languageModels } from './llm/call.ts'
import { postgres } from './postgres/server.ts'
import { redis } from './redis/protocol.ts'
import { sqs } from './sqs.ts'

/** What parts speak besides plain HTTP. */
export const protocols: Protocols = { onSockets: [postgres, redis], apis: [languageModels, sqs] }
