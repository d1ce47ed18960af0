import type { Settings } from './parameters.ts'

type ByteOrder = Settings['clientOrder']

/** Time that the sender and the receiver of `words` words spend reversing bytes, s. */
function conversion(p: Settings, from: ByteOrder, to: ByteOrder, words: number): { sender: number; receiver: number } {
  const swap = words * p.swapTime
  if (p.encoding === 'receiver-makes-right') return { sender: 0, receiver: from === to ? 0 : swap }
  return { sender: from === 'little' ? swap : 0, receiver: to === 'little' ? swap : 0 }
}

/** The fixed costs of each call, in addition to the sampled times, all in seconds. */
export function costsOf(p: Settings) {
  const there = conversion(p, p.clientOrder, p.serverOrder, p.argumentWords)
  const back = conversion(p, p.serverOrder, p.clientOrder, p.resultWords)
  const wire = (words: number): number => (onTheWire(p, words * p.wordSize) * 8) / p.bandwidth
  return {
    /** Client: marshalling the arguments, with byte swapping where needed. */
    marshalArguments: p.argumentWords * p.marshalTime + there.sender,
    /** Client: the message copied into a kernel buffer. */
    copy: p.mode !== 'synchronous' && p.buffering === 'kernel' ? p.argumentWords * p.copyTime : 0,
    /** Server: unmarshalling the arguments and marshalling the results. */
    serverData: (p.argumentWords + p.resultWords) * p.marshalTime + there.receiver + back.sender,
    /** Client: unmarshalling the results. */
    unmarshalResults: p.resultWords * p.marshalTime + back.receiver,
    /** Transmission times of the request, the reply and an empty message, excluding propagation. */
    requestWire: wire(p.argumentWords),
    replyWire: wire(p.resultWords),
    emptyWire: wire(0),
  }
}

/** Size of a message in bytes, headers included; an empty message still takes one packet. */
function onTheWire({ packetSize, headerSize }: Settings, bytes: number): number {
  return bytes + Math.max(1, Math.ceil(bytes / packetSize)) * headerSize
}
