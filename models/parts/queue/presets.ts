import type { Presets } from '../../framework/systems/parts/presets.ts'

const sqs = 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest'
const rabbitmq = 'https://www.rabbitmq.com/docs/4.2'

export const presets = {
  sqs: {
    product: 'Amazon SQS standard queue',
    transport: 'tcp',
    version: 'API 2012-11-05',
    source: `${sqs}/SQSDeveloperGuide/sqs-visibility-timeout.html`,
    sets: {
      visibility: {
        value: '30s',
        doc: 'A message that is not deleted within VisibilityTimeout can be received again, while its first consumer goes on.',
      },
      pause: {
        value: 'unlimited',
        doc: 'A consumer that fails does not delete the message, which returns when VisibilityTimeout expires.',
      },
      late: {
        value: 'counts',
        doc: 'DeleteMessage with an old receipt handle succeeds; here it always deletes the message, which SQS does not guarantee.',
        source: `${sqs}/APIReference/API_DeleteMessage.html`,
      },
      deliveries: {
        value: 'unlimited',
        doc: 'Without a RedrivePolicy there is no maxReceiveCount and no dead-letter queue.',
        source: `${sqs}/SQSDeveloperGuide/sqs-dead-letter-queues.html`,
      },
    },
    options: {
      'RedrivePolicy with maxReceiveCount 5': 'deliveries: 5',
      'FIFO queue, with the key as MessageGroupId': 'order: key, late: ignored',
      'MaxNumberOfMessages 10, processed one after the other': 'prefetch: 10',
      'ChangeMessageVisibility after a failure, doubling from 2 s': 'pause: 2s, backoffFactor: 2',
    },
    omits:
      'Polling takes no time, and a consumer refills its prefetch one message at a time. Retention, delay queues, quotas and the occasional duplicate or reordering are left out.',
  },
  rabbitmq: {
    product: 'RabbitMQ classic queue with manual acknowledgements',
    transport: 'tcp',
    version: '4.2',
    source: `${rabbitmq}/confirms`,
    sets: {
      prefetch: {
        value: 'unlimited',
        doc: 'Without basic.qos, messages go to the consumers in turn, however many each has not acknowledged.',
        source: `${rabbitmq}/consumer-prefetch`,
      },
      pause: { value: '0s', doc: 'A message that is rejected with requeue=true can be delivered again at once.' },
      requeue: { value: 'original-position', doc: 'A requeued message returns to its original position in the queue.' },
      visibility: {
        value: '30min',
        doc: 'A delivery that is not acknowledged within consumer_timeout is requeued.',
        source: `${rabbitmq}/consumers#acknowledgement-timeout`,
      },
      whenFull: {
        value: 'drop-oldest',
        doc: 'At max-length, the default overflow setting, drop-head, discards the message at the front.',
        source: `${rabbitmq}/maxlength`,
      },
    },
    options: {
      'basic.qos with prefetch_count 1': 'prefetch: 1',
      'basic.reject with requeue=false': 'deliveries: 1',
      'quorum queue: delivery-limit 20 counts redeliveries': 'deliveries: 21',
      'x-max-priority (here a lower number is more urgent)': 'discipline: priority, prefetch: 1',
      'max-length 1000, with one consumer of prefetch 1': 'room: 1001, prefetch: 1',
      'overflow reject-publish': 'room: 1001, prefetch: 1, whenFull: reject',
    },
    omits:
      'A time-out requeues one message and does not close the channel. Unlike max-length, room counts unacknowledged messages too; message TTL and flow control are left out.',
  },
  kafka: {
    product: 'Apache Kafka topic with one consumer group',
    transport: 'tcp',
    version: '4.0',
    source: 'https://kafka.apache.org/40/documentation.html#consumerconfigs',
    sets: {
      partitions: {
        value: 1,
        doc: 'A topic has num.partitions partitions, and one consumer of the group reads each of them in order.',
        source: 'https://kafka.apache.org/40/documentation.html#brokerconfigs',
      },
      pause: {
        value: '0s',
        doc: 'The broker does not redeliver single records: a consumer that must not lose one seeks back and reads it again.',
      },
      visibility: {
        value: '5min',
        doc: 'A consumer that exceeds max.poll.interval.ms loses its partitions and cannot commit, so the record is read again.',
      },
    },
    options: {
      '12 partitions and 4 consumers': 'partitions: 12, consumers: 4',
      'skip a record that fails, or move it to a retry or dead-letter topic': 'deliveries: 1',
      'DefaultErrorHandler of Spring for Apache Kafka': 'deliveries: 10',
      'retry in place after 1 s, doubling up to 30 s': 'pause: 1s, backoffFactor: 2, backoffCap: 30s',
    },
    omits:
      'Records are fetched and committed one at a time, as with max.poll.records=1. Rebalancing takes no time and follows only changes in the number of consumers.',
  },
} satisfies Presets
