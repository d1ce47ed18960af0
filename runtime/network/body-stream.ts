import type { Peer } from './message.ts'

/** The body of a response that is still being made. What is written before anybody reads is kept for the reader. */
export class BodyStream implements Peer {
  private reader: Peer | undefined = undefined
  private readonly early: ((reader: Peer) => void)[] = []

  read(reader: Peer): void {
    this.reader = reader
    for (const tell of this.early.splice(0)) tell(reader)
  }

  receive(bytes: Buffer): void {
    if (bytes.length > 0) this.tell((reader) => reader.receive(bytes))
  }

  finish(): void {
    this.tell((reader) => reader.finish())
  }

  reset(): void {
    this.tell((reader) => reader.reset())
  }

  private tell(news: (reader: Peer) => void): void {
    if (this.reader === undefined) this.early.push(news)
    else news(this.reader)
  }
}
