/** Finds the `.env` of this process, and completes an environment with it. */
import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, resolve } from 'node:path'
import { assetPath, isPackage } from '../assets.ts'
import type { Environment } from '../config-reader.ts'
import { whyForeign } from '../private-folder.ts'
import { RefusedFile, readTextLossily } from '../text-file.ts'
import { type Assignment, parseSettings, type SettingsText, valuesOf } from './assignments.ts'
import { nearest, permanentVariables, variableNames } from './names.ts'
import { misspelt, mistake, placeOf, problemsIn, type SettingsProblem } from './problems.ts'

const pathVariables =
  /^((DATA|BACKUP)_DIR|TLS_(CA|CERT|KEY)|SCREENING_RULES|OTEL_EXPORTER_OTLP_\w*(CERTIFICATE|CLIENT_KEY))$/

/** Whether the value of this variable is the path of a file. */
export function namesFile(variable: string): boolean {
  return pathVariables.test(variable) && !variable.endsWith('_DIR')
}

/** A supervisor sets this variable for its processes: they have all settings, and read no file. */
export const completeMark = 'AGORA_SETTINGS_COMPLETE'

/**
 * Where the `.env` of this process is, if there is one. A clone has its own: a file of this name
 * where the user is belongs to another project. An installed package takes that of the current
 * folder.
 */
export const settingsPath = isPackage ? pathHere() : assetPath('.env')

/** The same, but undefined if this process must not read it. It need not exist. */
export const settingsFile = process.env[completeMark] ? undefined : ownFile()

function pathHere(): string {
  // The folder may have been deleted, and then it has no path.
  try {
    return resolve('.env')
  } catch {
    return '.env'
  }
}

function ownFile(): string | undefined {
  if (isPackage && !existsSync(settingsPath)) return undefined
  const foreign = whyNotUsed(settingsPath)
  if (foreign === undefined) return settingsPath
  process.stderr.write(`${settingsPath} is not used: ${foreign}.\n`)
  return undefined
}

/** With NODE_OPTIONS in it, another user could let our processes run their code. */
function whyNotUsed(path: string): string | undefined {
  return isPackage && existsSync(path) ? whyForeign(path, { isDefault: true }) : undefined
}

/** Empty if there is no such file. Throws like readBytes(). */
export function readSettings(file: string | undefined): SettingsText {
  try {
    return parseSettings(file === undefined ? '' : readTextLossily(file), 'env')
  } catch (error) {
    // Python keeps a virtual environment in a folder of this name.
    const isMissing = error instanceof Error && 'code' in error
    if (isMissing && ['ENOENT', 'EISDIR'].includes(String(error.code)))
      return readSettings(undefined)
    throw error
  }
}

/** What the file sets, with absolute paths. Empty if it is not used. Throws like readBytes(). */
export function readValues(file: string | undefined): Readonly<Record<string, string>> {
  if (file === undefined || whyNotUsed(file) !== undefined) return {}
  const values = Object.entries(valuesOf(readSettings(file)))
  return Object.fromEntries(values.map(([name, value]) => [name, effectOf({ name, value }, file)]))
}

/** Adds what the file sets and the environment does not. Doing it twice changes nothing. */
export function addSettings(environment: Record<string, string | undefined>, file?: string): void {
  addValues(environment, readValues(file))
}

/** The same with what readValues() has returned. */
export function addValues(
  environment: Record<string, string | undefined>,
  settings: Readonly<Record<string, string>>,
): void {
  for (const [name, value] of Object.entries(settings)) environment[name] ??= value
  for (const name of Object.keys(environment)) {
    if (pathVariables.test(name)) environment[name] = expandHome(environment[name] ?? '')
  }
}

/** What a process would read that starts in `folder` with this environment. */
export function settingsIn(folder: string, given: Environment): Environment {
  const environment = { ...given }
  const file = isPackage ? resolve(folder, '.env') : settingsFile
  addSettings(environment, given[completeMark] ? undefined : file)
  for (const [name, path] of Object.entries(environment)) {
    if (pathVariables.test(name) && path?.trim()) environment[name] = resolve(folder, path.trim())
  }
  return environment
}

/** A relative path begins at the folder of the file. */
function effectOf({ name, value }: Pick<Assignment, 'name' | 'value'>, file = ''): string {
  const isPath = pathVariables.test(name) && value !== ''
  return isPath ? resolve(dirname(file), expandHome(value)) : value
}

/**
 * Where no shell does it, as in a file. Otherwise there would be a folder called `~`, and whoever
 * removes it with `rm -r ~` loses everything.
 */
export function expandHome(path: string): string {
  return path.replace(/^(~|\$HOME|\$\{HOME\})(?=\/|$)/, () => homedir())
}

/** `place`: the file and line, or the environment. */
export type PlacedProblem = SettingsProblem & { readonly place: string }

/** Those of the file alone. It is a mistake, too, if the file is not used. */
function problemsOfFile(file: string): PlacedProblem[] {
  const foreign = whyNotUsed(file)
  const problems =
    foreign === undefined
      ? problemsIn(readSettings(file))
      : [mistake(undefined, `it is not used: ${foreign}`, 'make it yours, or use another folder')]
  return problems.map((one) => ({ ...one, place: placeOf(file, one.line) }))
}

/** The `.env` that a start in this process must apply. Under a supervisor there is none. */
const fileToApply = process.env[completeMark] ? undefined : settingsPath

/** A sentence for each line that would not be applied as it was meant. */
export function mistakesIn(file = fileToApply): string[] {
  const problems = file === undefined ? [] : problemsOfFile(file)
  return problems.filter(({ kind }) => kind === 'mistake').map(describeProblem)
}

/** Call it before a start changes anything. Throws RefusedFile. */
export function refuseMistakes(): void {
  const mistakes = mistakesIn()
  if (mistakes.length > 0) throw new RefusedFile([...mistakes, 'Nothing was started.'].join('\n'))
}

/** `environment` is what addSettings() has made with this file. */
export function settingsProblems(environment: Environment, file = settingsFile): PlacedProblem[] {
  const last = new Map(readSettings(file).assignments.map((one) => [one.name, one]))
  const isOverridden = (one: Assignment): boolean => environment[one.name] !== effectOf(one, file)
  const overridden = [...last.values()]
    .filter((one) => isOverridden(one) && variableNames().has(one.name))
    .map(({ line, name }): PlacedProblem => {
      const found = `${name} is also set in the environment, and that counts`
      const advice = 'to use this line, unset it there'
      return { line, kind: 'note', found, advice, place: placeOf(file ?? '', line) }
    })
  // A shell has many variables for other programs, so only the worst typos are looked for.
  const inEnvironment = Object.keys(environment).flatMap((name) => {
    const meant = last.has(name) ? undefined : nearest(name.toUpperCase(), permanentVariables)
    if (meant === undefined || environment[meant] !== undefined) return []
    return { ...misspelt(name, meant), place: 'The environment' }
  })
  return [...(file === undefined ? [] : problemsOfFile(file)), ...overridden, ...inEnvironment]
}

/** The file and line from which a variable has its value. Undefined: it is from elsewhere. */
export function originOf(variable: string, environment: Environment): string | undefined {
  const own = readSettings(settingsFile).assignments.findLast(({ name }) => name === variable)
  if (own === undefined || environment[variable] !== effectOf(own, settingsFile)) return undefined
  return placeOf(settingsFile ?? '', own.line)
}

export function describeProblem({ place, found, advice }: PlacedProblem): string {
  return `${place}: ${found}; ${advice}.`
}
