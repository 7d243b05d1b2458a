/** Collects the problems and notes of one file. */
import { escapeHidden } from '../../../common/unicode.ts'
import type { Field, Note, Problem } from './catalogue.ts'

/** Thrown while a row is read. That row is refused, and the others are still read. */
export class RefusedRow extends Error {
  override readonly name = 'RefusedRow'
}

/** Notes something about one field of one row. */
export type Tell = (kind: Note['kind'], field: Field, message: string, value?: string) => void

export class Report {
  readonly problems: Problem[] = []
  readonly notes: Note[] = []

  refuse(line: number, message: string): void {
    this.problems.push({ line, message })
  }

  note({ value, ...note }: Note): void {
    this.notes.push(value ? { ...note, value: excerpt(value) } : note)
  }

  leaveOut(line: number, message: string, value: string): void {
    this.note({ kind: 'left out', line, message, value })
  }

  /** Reads one row. Its notes are kept only if it is not refused. */
  attempt<Value>(line: number, read: (tell: Tell) => Value): Value | undefined {
    const notesBefore = this.notes.length
    try {
      return read(this.tellAbout(line))
    } catch (error) {
      if (!(error instanceof RefusedRow)) throw error
      this.notes.length = notesBefore
      this.refuse(line, error.message)
      return undefined
    }
  }

  tellAbout(line: number): Tell {
    return (kind, field, message, value) => this.note({ kind, field, line, message, value })
  }
}

const EXCERPT_LENGTH_MAX = 60

/** The start of a file's text, on one line and harmless in a terminal. */
export function excerpt(text: string): string {
  const start = [
    ...text
      .slice(0, 4 * EXCERPT_LENGTH_MAX)
      .replace(/\s+/g, ' ')
      .trim(),
  ]
  const shown = escapeHidden(start.slice(0, EXCERPT_LENGTH_MAX).join(''))
  return start.length > EXCERPT_LENGTH_MAX ? `${shown}…` : shown
}
