/** What a bundled model may ask for one message, beyond what `ModelNetwork.send` takes. */

export interface SendOptions {
  /** The connection that carries it. Default: the lasting connection between its two hosts. */
  readonly socket?: Socket | undefined
  readonly withdrawal?: Withdrawal | undefined
  /** Whether it is a stream of HTTP/2, which takes turns with the others on its connection. */
  readonly isStream?: boolean
  /** Set if the kernel of the receiver takes it, as it takes a SYN, even while the process there is paused. */
  readonly isForKernel?: boolean
}

/**
 * How long a client waits for the answer to a SYN, s; undefined if it gives up instead of sending that SYN.
 * @param tries the earlier SYNs of the connection
 */
export type SynWait = (tries: number) => number | undefined

/**
 * The default of Linux: five waits of 1 s, and then six that double.
 * @source Documentation/networking/ip-sysctl.rst, under tcp_syn_linear_timeouts and tcp_syn_retries
 */
export const usualSynWait: SynWait = (tries) => (tries > 10 ? undefined : 1 << Math.max(0, tries - 4))

/** A TCP connection that belongs to one client, and starts with a cold window. `ModelNetwork.connect` makes it. */
export interface Socket {
  /** The host of the client. */
  readonly client: number
  readonly synWait: SynWait
  /**
   * Runs when a SYN of its first handshake reaches the server, which may drop it. Default: all are answered.
   * @param tries the earlier SYNs of the connection
   */
  answersSyn?: (tries: number) => boolean
  /** Whether the next message of the client must wait for a handshake. */
  needsHandshake: boolean
  /** Its two directions, which belong to `Connections`. */
  streams: object | undefined
}

const nothingToTakeBack = (): number => 0

/** Lets a sender take back the unsent rest of one message, which is then neither delivered nor dropped. */
export class Withdrawal {
  isDone = false
  /**
   * Set by the layer that has the message. It takes the message off the network, and returns the bytes that were
   * unsent.
   */
  takeBack = nothingToTakeBack
  /** Runs if the sender asks for it, and nothing can be taken back. */
  onRefused: (() => void) | undefined = undefined
  /** Not private, so that the class in a copy of a model has the same type. */
  readonly listeners: ((unsent: number) => void)[] = []

  /** The layer that had the message has passed it on. */
  passOn(): void {
    this.takeBack = nothingToTakeBack
  }

  onDone(listener: (unsent: number) => void): void {
    this.listeners.push(listener)
  }

  /** @returns the bytes that are not sent; 0 if it is too late, and the message goes on */
  request(): number {
    const unsent = this.isDone ? 0 : this.takeBack()
    if (unsent === 0) {
      if (!this.isDone) this.onRefused?.()
      return 0
    }
    this.isDone = true
    for (const listener of this.listeners) listener(unsent)
    return unsent
  }
}
