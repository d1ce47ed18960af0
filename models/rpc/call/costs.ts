import type { Settings } from './parameters.ts'

type ByteOrder = Settings['clientOrder']

/** Time that the sender and the receiver of `words` words spend reversing bytes, s. */
function conversion(p: Settings, from: ByteOrder, to: ByteOrder, words: number): { sender: number; receiver: number } {
  const swap = words * p.swapTime
  if (p.encoding === 'receiver-makes-right') return { sender: 0, receiver: from === to ? 0 : swap }
  return { sender: from === 'little' ? swap : 0, receiver: to === 'little' ? swap : 0 }
}

/** What each call costs besides the laws of its parameters, all in seconds. */
export function costsOf(p: Settings) {
  const there = conversion(p, p.clientOrder, p.serverOrder, p.argumentWords)
  const back = conversion(p, p.serverOrder, p.clientOrder, p.resultWords)
  const wire = (words: number): number => (onTheWire(p, words * p.wordSize) * 8) / p.bandwidth
  return {
    /** Client: arguments put into the message, bytes reversed where need be. */
    marshalArguments: p.argumentWords * p.marshalTime + there.sender,
    /** Client: the message copied into a kernel buffer. */
    copy: p.mode !== 'synchronous' && p.buffering === 'kernel' ? p.argumentWords * p.copyTime : 0,
    /** Server: arguments taken out of the request and results put into the reply. */
    serverData: (p.argumentWords + p.resultWords) * p.marshalTime + there.receiver + back.sender,
    /** Client: results taken out of the reply. */
    unmarshalResults: p.resultWords * p.marshalTime + back.receiver,
    /** The request, the reply and a message without data on the wire, propagation not included. */
    requestWire: wire(p.argumentWords),
    replyWire: wire(p.resultWords),
    emptyWire: wire(0),
  }
}

/** Bytes of a message with its headers; one without data still is a packet. */
function onTheWire({ packetSize, headerSize }: Settings, bytes: number): number {
  return bytes + Math.max(1, Math.ceil(bytes / packetSize)) * headerSize
}
