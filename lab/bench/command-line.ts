/** The values of options, and the lines of progress, of `./agora bench` and `./agora torture`. */
import process from 'node:process'
import { InvalidArgumentError } from 'commander'

export function positive(text: string): number {
  const value = Number(text)
  if (!Number.isInteger(value) || value < 1) throw new InvalidArgumentError('Expected 1 or more.')
  return value
}

export function positives(text: string): number[] {
  return text.split(',').map(positive)
}

export function groupSize(text: string): number {
  const value = positive(text)
  if (![1, 3, 5, 7].includes(value)) throw new InvalidArgumentError('Expected 1, 3, 5 or 7.')
  return value
}

/** Parses a comma-separated list of some of `names`. */
export function someOf<Name extends string>(names: readonly Name[]): (text: string) => Name[] {
  return (text) =>
    text.split(',').map((word) => {
      const name = names.find((known) => known === word)
      if (name === undefined)
        throw new InvalidArgumentError(`Expected some of ${names.join(', ')}.`)
      return name
    })
}

/** Reports progress to the user. Only the report of the results goes to standard output. */
export function say(line: string): void {
  process.stderr.write(`${line}\n`)
}

export function whole(text: string): number {
  if (!/^\d{1,15}$/.test(text)) throw new InvalidArgumentError('Expected a whole number.')
  return Number(text)
}
