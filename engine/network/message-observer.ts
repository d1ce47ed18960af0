/** Observes the messages of a run: see `Simulation.messageObserver`. */
export interface MessageObserver {
  /**
   * Called when a message is accepted, refused or delivered, as soon as its arrival time is known.
   * @param carrier the link or the latency network that it goes through
   * @param from host that sends it; 0 on a link
   * @param to host that receives it; 1 on a link
   * @param sentAt when it was handed over, s
   * @param arrivesAt when it has crossed the carrier, s
   */
  message(carrier: object, from: number, to: number, sentAt: number, arrivesAt: number, fate: MessageFate): void
}

/** What happens to a message: `lost` in transit, or `refused` because the queue is full or the link is down. */
export type MessageFate = 'arrives' | 'lost' | 'refused'
