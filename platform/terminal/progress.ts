/**
 * A line on the terminal that shows what a command is waiting for, and for how long. It appears
 * after a second and disappears at the end.
 */
import type { WriteStream } from 'node:tty'
import { canRedraw, oneLine, shown, styled } from './style.ts'

const SHOWN_AFTER_MS = 1_000
const FRAME_MS = 100
const frames = '⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏'
const wipe = '\r\u001b[K'

type Wait = { readonly text: () => string; readonly sinceMs: number }

export class ProgressLine {
  readonly #stream: WriteStream
  readonly #waits = new Set<Wait>()
  #timer: NodeJS.Timeout | undefined
  #isShown = false

  constructor(stream: WriteStream) {
    this.#stream = stream
  }

  /** Shows `text()`, which may change. Call the returned function when the wait is over. */
  begin(text: () => string): () => void {
    if (!canRedraw(this.#stream)) return () => undefined
    const wait = { text, sinceMs: performance.now() }
    this.#waits.add(wait)
    this.#timer ??= setInterval(() => this.#draw(), FRAME_MS)
    return () => {
      this.#waits.delete(wait)
      if (this.#waits.size === 0) this.stop()
    }
  }

  /** The same for `using`: the wait is over at the end of the block. */
  during(text: () => string): Disposable {
    return { [Symbol.dispose]: this.begin(text) }
  }

  /** Ends all waits. */
  stop(): void {
    clearInterval(this.#timer)
    this.#timer = undefined
    this.#waits.clear()
    this.wipe()
  }

  /** Removes the line before other output. It comes back below that. */
  wipe(): void {
    if (this.#isShown) this.#stream.write(wipe)
    this.#isShown = false
  }

  /** Shows the longest wait, when there are several. */
  #draw(): void {
    const [oldest] = this.#waits
    if (oldest === undefined) return
    const elapsedMs = performance.now() - oldest.sinceMs
    if (elapsedMs < SHOWN_AFTER_MS) return
    const frame = frames[Math.floor(elapsedMs / FRAME_MS) % frames.length] ?? ''
    const line = `${frame} ${oneLine(oldest.text())} · ${Math.floor(elapsedMs / 1_000)} s`
    // A line that wraps could not be removed.
    const fitting = line.slice(0, this.#stream.columns - 1)
    this.#stream.write(`${wipe}${shown(styled('stderr', 'dim', fitting))}`)
    this.#isShown = true
  }
}

export const progress = new ProgressLine(process.stderr)
