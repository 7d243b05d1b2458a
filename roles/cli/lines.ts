/** Reads the lines of a prompt from a terminal, with editing, history and completion. */
import { clearScreenDown, createInterface, type Interface, moveCursor } from 'node:readline'
import { Readable } from 'node:stream'
import type { ReadStream } from 'node:tty'
import { historyMax } from '../../platform/terminal/history-file.ts'
import { canRedraw, ringBell, styled, write } from '../../platform/terminal/style.ts'

export type PromptOptions = {
  readonly text: () => string | Promise<string>
  readonly beforePrompt?: (() => Promise<void>) | undefined
  readonly redrawsEveryMs?: number | undefined
  /** Asked at each redraw. What it returns appears above the line that is being typed. */
  readonly alerts?: (() => readonly string[]) | undefined
  /** Newest first. */
  readonly history: readonly string[]
  /** Returns the possible words, and the part of the line that they replace. */
  readonly complete: (line: string) => [string[], string]
}

/** Ends at Ctrl-D on an empty line. Ctrl-C discards the line. */
export async function* promptLines(options: PromptOptions): AsyncGenerator<string> {
  const history = [...options.history]
  for (;;) {
    await options.beforePrompt?.()
    const line = await askLine(await options.text(), history, options)
    if (line === 'end') return
    if (line === 'discarded') continue
    if (line.text.trim() !== '' && history[0] !== line.text) history.unshift(line.text)
    history.length = Math.min(history.length, historyMax)
    yield line.text
  }
}

type Line = { readonly text: string } | 'discarded' | 'end'

/** Reads one line. Then the terminal is free for the questions of a command. */
function askLine(
  prompt: string,
  history: readonly string[],
  { complete, text, redrawsEveryMs, alerts }: PromptOptions,
): Promise<Line> {
  return new Promise((resolve) => {
    const input = new OneLineInput(process.stdin)
    const terminal = createInterface({
      input,
      terminal: true,
      output: process.stderr,
      prompt,
      history: [...history],
      historySize: historyMax,
      removeHistoryDuplicates: true,
      completer: complete,
    })
    const redraw = async (): Promise<void> => {
      const now = await text()
      const pending = alerts?.() ?? []
      if (now === terminal.getPrompt() && pending.length === 0) return
      if (pending.length > 0) alertAbove(terminal, pending)
      terminal.setPrompt(now)
      terminal.prompt(true)
    }
    // An error shows when the next line is asked for.
    const timer = redrawsEveryMs && setInterval(() => redraw().catch(() => {}), redrawsEveryMs)
    let answer: Line = 'end'
    terminal.once('line', (typed) => {
      answer = { text: typed }
      terminal.close()
    })
    terminal.once('SIGINT', () => {
      answer = 'discarded'
      terminal.close()
    })
    terminal.once('close', () => {
      if (answer === 'discarded') write('stderr', '^C\n')
      if (answer === 'end') write('stderr', '\n')
      clearInterval(timer)
      input.destroy()
      resolve(answer)
    })
    terminal.prompt()
  })
}

/** Writes lines that must not be missed. At a terminal, it also rings the bell. */
export function alertUser(lines: readonly string[]): void {
  for (const line of lines) write('stderr', `${styled('stderr', 'bold', line)}\n`)
  if (lines.length > 0) ringBell()
}

/** The lines take the place of the prompt, which must then be drawn again. */
function alertAbove(terminal: Interface, lines: readonly string[]): void {
  const { rows, cols } = terminal.getCursorPos()
  if (canRedraw(process.stderr)) {
    moveCursor(process.stderr, -cols, -rows)
    clearScreenDown(process.stderr)
  } else write('stderr', '\n')
  alertUser(lines)
  // node:readline goes up by as many rows before it draws.
  write('stderr', '\n'.repeat(rows))
}

/**
 * Gives node:readline one line of the terminal. The rest of pasted text, and what is typed while a
 * command runs, stays for the next reader: a prompt, or a question for a password. node:readline
 * alone would drop it.
 */
class OneLineInput extends Readable {
  readonly #terminal: ReadStream
  readonly #onData = (typed: Buffer): void => this.#receive(typed)
  readonly #onEnd = (): void => void this.push(null)

  constructor(terminal: ReadStream) {
    super()
    this.#terminal = terminal
    terminal.on('data', this.#onData).once('end', this.#onEnd)
  }

  /** node:readline calls this. */
  setRawMode(isRaw: boolean): this {
    this.#terminal.setRawMode(isRaw)
    return this
  }

  override _read(): void {
    this.#terminal.resume()
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#release()
    done(error)
  }

  #receive(typed: Buffer): void {
    const text = typed.toString('latin1')
    const at = text.search(/[\r\n]/)
    if (at === -1) {
      this.push(typed)
      return
    }
    this.#release()
    // A pasted line may end in \r\n.
    const after = text.startsWith('\r\n', at) ? at + 2 : at + 1
    if (after < typed.length) this.#terminal.unshift(typed.subarray(after))
    this.push(typed.subarray(0, at + 1))
  }

  #release(): void {
    this.#terminal.off('data', this.#onData).off('end', this.#onEnd).pause()
  }
}

/** Discards what was typed while a command was running, like a shell after Ctrl-C. */
export function dropTypedAhead(terminal: ReadStream): void {
  terminal.read()
}
