import type { Protocols } from '../network/part-server.ts'
import { languageModels } from './llm/call.ts'
import { postgres } from './postgres/server.ts'
import { redis } from './redis/protocol.ts'

/** What parts speak besides plain HTTP. */
export const protocols: Protocols = { onSockets: [postgres, redis], apis: [languageModels] }
