/** Commands that are programs of their own: only these know their flags and subcommands. */
import type { Command } from 'commander'

/** Resolves with the exit code. */
export type Run = (words: string[]) => Promise<number>

/** Makes `command` pass all its words to `run`, also `--help`. */
export function handOver(command: Command, description: string, run: Run): void {
  command
    .description(description)
    .helpOption(false)
    .allowUnknownOption()
    .passThroughOptions()
    .argument('[words...]')
    .action(async (words: string[]) => {
      process.exitCode = await run(words)
    })
}

export function addTestPrograms(program: Command): void {
  handOver(
    program.command('bench'),
    'measure the marketplace or one database group',
    // That benchmark uses the machines of lab/torture/, which lab/bench/main.ts may not import.
    async (words) =>
      words[0] === 'network'
        ? (await import('../lab/network/command.ts')).runNetworkBench(words.slice(1))
        : (await import('../lab/bench/main.ts')).runBench(words),
  )
  handOver(
    program.command('torture'),
    'let clients trade while everything fails, and check what they were told',
    async (words) => (await import('../lab/torture/main.ts')).runTorture(words),
  )
}
