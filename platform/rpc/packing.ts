/**
 * Packs calls or answers that are ready at the same time into one message. gRPC would write each by
 * itself, and each would wake the receiver.
 */

/** A larger one goes alone. */
const packedMaxBytes = 256 * 1024

export class Packer<Message extends { more?: Message[] }> {
  readonly #write: (message: Message, onWritten: () => void) => void
  #collected: Message[] = []
  #sizeBytes = 0
  #writing = 0

  constructor(write: (message: Message, onWritten: () => void) => void) {
    this.#write = write
  }

  /**
   * It leaves when the event loop has dealt with all that has arrived, and the last message has left.
   * A stream takes turns of the loop for each message, so in a busy process they would pile up.
   */
  add(message: Message, sizeBytes: number): void {
    if (this.#sizeBytes + sizeBytes > packedMaxBytes) this.flush()
    this.#sizeBytes += sizeBytes
    if (this.#collected.push(message) === 1) setImmediate(() => this.#flushIfFree())
  }

  flush(): void {
    const [first, ...more] = this.#collected
    if (first === undefined) return
    this.#collected = []
    this.#sizeBytes = 0
    first.more = more
    this.#writing += 1
    this.#write(first, () => {
      this.#writing -= 1
      this.#flushIfFree()
    })
  }

  #flushIfFree(): void {
    if (this.#writing === 0) this.flush()
  }
}
