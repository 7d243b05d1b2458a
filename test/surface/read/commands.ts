/** Commands and flags: of `agora`, of the npm scripts, and of the scripts that deploy. */
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Option } from 'commander'
import { assetPath } from '../../../platform/assets.ts'
import type { Manual } from '../manual.ts'
import { launcherOf, manifestOf } from './checkout.ts'

/** What print-commands.mjs writes. */
type Described = {
  readonly names: readonly string[]
  readonly hidden: boolean
  /** The choices of each. */
  readonly operands: readonly (readonly string[])[]
  readonly flags: readonly Pick<
    Option,
    'short' | 'long' | 'required' | 'optional' | 'argChoices' | 'hidden'
  >[]
  readonly commands: readonly Described[]
  /** It shows its commands only when it is named, as `agora buyer` and `agora items` do. */
  readonly passesOn: boolean
}

const printer = pathToFileURL(assetPath('test/surface/read/print-commands.mjs')).href

function describe(words: readonly string[]): Described {
  const { output, stderr } = spawnSync(
    process.execPath,
    ['--import', printer, ...words, '--help'],
    { stdio: ['ignore', 'ignore', 'pipe', 'pipe'], encoding: 'utf8' },
  )
  if (!output[3]) throw new Error(`${words.join(' ')} --help has failed:\n${stderr}`)
  return JSON.parse(output[3]) as Described
}

/**
 * `typed` is what a user types to get `command`, and `words` is what Node runs then. What the help
 * hides counts only if the manual shows it, a command together with the word before it.
 */
function factsOf(
  command: Described,
  typed: string,
  words: readonly string[],
  manual: Manual,
): string[] {
  const { operands, flags, commands } = command.passesOn ? describe(words) : command
  const own = [
    ...operands.flatMap((choices, index) =>
      ['', ...choices.map((choice) => `=${choice}`)].map((value) => `$${index + 1}${value}`),
    ),
    ...flags.flatMap(({ short, long, required, optional, argChoices, hidden }) => {
      if (hidden && !manual.shows(long ?? short ?? '')) return []
      const values = (argChoices ?? ['VALUE']).map((value) => `=${value}`)
      const forms = [...(required ? [] : ['']), ...(required || optional ? values : [])]
      return [short, long].flatMap((name) => (name ? forms.map((form) => name + form) : []))
    }),
  ]
  return [
    typed,
    ...own.map((fact) => `${typed} ${fact}`),
    ...commands.flatMap((one) =>
      one.names
        .filter((name) => !one.hidden || manual.shows(`${typed.split(' ').at(-1)} ${name}`))
        .flatMap((name) => factsOf(one, `${typed} ${name}`, [...words, name], manual)),
    ),
  ]
}

/** `agora logs`, `agora logs $1`, `agora logs --follow`, `agora status --output=json` */
export function readCommands(root: string, manual: Manual): string[] {
  const words = [launcherOf(root)]
  return factsOf(describe(words), 'agora', words, manual)
}

/** `npm run stripe`, `npm run stripe --port=VALUE`. Flags are known only of programs with commander. */
export function readScripts(root: string, manual: Manual): string[] {
  return Object.entries(manifestOf(root).scripts).flatMap(([name, script]) => {
    const typed = `npm run ${name}`
    if (!manual.shows(typed) && !manual.shows(`npm ${name}`)) return []
    const program = / node (dist\/\S+\.js)$/.exec(script)?.[1]
    if (program === undefined) return [typed]
    const path = join(root, program)
    const hasHelp = readFileSync(path, 'utf8').includes("from 'commander'")
    return hasHelp ? factsOf(describe([path]), typed, [path], manual) : [typed]
  })
}

/** The shell scripts, with the words and variables that the usage at their top names. */
export function readDeployment(root: string, manual: Manual): string[] {
  const folder = join(root, 'deploy')
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  return paths.flatMap((path) => {
    const name = /[\w-]+\.sh$/.exec(path)?.[0]
    if (name === undefined || !manual.shows(name)) return []
    const text = readFileSync(join(folder, path), 'utf8')
    const usages = [...text.matchAll(new RegExp(`^#   ${name}(.*)`, 'gm'))]
    const words = usages.flatMap(([, usage = '']) => {
      const [example = '', comment = ''] = usage.split(/ {2,}/)
      const steps = comment.split('steps:')[1] ?? ''
      return `${example}${steps}`.match(/(?<= )[a-z]+(?= |$)/g) ?? []
    })
    const variables = text.match(/(?<=^# {3})AGORA_\w+/gm) ?? []
    const facts = [...words, ...variables].map((word) => `deploy/${path} ${word}`)
    return usages.length === 0 ? [] : [`deploy/${path}`, ...facts]
  })
}
