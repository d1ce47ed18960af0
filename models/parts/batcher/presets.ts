import type { Presets } from '../../framework/systems/parts/presets.ts'

export const presets = {
  kafka: {
    product: 'Apache Kafka producer',
    transport: 'tcp',
    version: '4.0',
    source: 'https://kafka.apache.org/40/documentation.html#producerconfigs',
    sets: {
      wait: {
        value: '5ms',
        doc: 'A batch that is not full waits for linger.ms: 5 ms since version 4.0, and 0 before.',
      },
      size: { value: 'unlimited', doc: 'The number of records in a batch has no limit of its own.' },
      maxBytes: { value: 16_384, doc: 'A batch holds up to batch.size bytes; a larger record is sent alone.' },
      inFlight: {
        value: 5,
        doc: 'While max.in.flight.requests.per.connection requests are unanswered, further records collect in batches.',
      },
    },
    options: {
      'linger.ms=0': 'wait: 0s',
      'batch.size=65536': 'maxBytes: 65536',
      'max.in.flight.requests.per.connection=1': 'inFlight: 1',
    },
    omits:
      'It is a producer for one partition. Compression, record headers and buffer.memory are left out; for retries, put a retry behind it.',
  },
} satisfies Presets
