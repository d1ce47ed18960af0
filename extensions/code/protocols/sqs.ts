import { createHash } from 'node:crypto'
import { Answers } from '../network/answers.ts'
import { callHttp, type HttpApi } from '../network/http-call.ts'
import { warn } from '../node/warnings.ts'

interface Message {
  readonly Id?: string
  readonly MessageBody?: string
}

/** The SDK checks the checksum. Messages with equal bodies get equal ids. */
function receipt({ Id, MessageBody = '' }: Message): object {
  const checksum = createHash('md5').update(MessageBody).digest('hex')
  return { Id, MessageId: checksum, MD5OfMessageBody: checksum }
}

/**
 * Amazon SQS, where neither `respond` nor a box of code answers. A part accepts messages and stores none, so that
 * receiving gives none, and a warning.
 * @source https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/
 */
export const sqs: HttpApi = ({ hosts, answers }, service, request, done) => {
  const target = request.headers['x-amz-target']
  if (target === undefined || !/^AmazonSQS\.(SendMessage(Batch)?|ReceiveMessage)$/.test(target)) return undefined
  const undeclared = (): object => {
    if (target.endsWith('ReceiveMessage')) {
      warn(
        hosts.host,
        `receives no messages from ${service.name}: the queues and long polls of Amazon SQS are not simulated. Use a queue on Redis, such as BullMQ, or let a function under "respond" return the messages and wait for them`,
      )
      return {}
    }
    const body = JSON.parse(request.body.toString()) as Message & { Entries?: Message[] }
    return body.Entries ? { Successful: body.Entries.map(receipt), Failed: [] } : receipt(body)
  }
  const withDefault = new Answers({})
  withDefault.functions = {
    [service.name]: async (readable: object) =>
      (await answers.of(service.name, `${request.method} ${request.path}`, () => readable)) ?? undeclared(),
  }
  return callHttp({ hosts, answers: withDefault, protocols: { apis: [] } }, service, request, done)
}
