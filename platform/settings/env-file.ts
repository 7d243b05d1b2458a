/** Finds the `.env` of this process, and completes an environment with it. */
import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, resolve } from 'node:path'
import { assetPath, isPackage } from '../assets.ts'
import type { Environment } from '../config-reader.ts'
import { otherName } from '../former-names.ts'
import { whyForeign } from '../private-folder.ts'
import { readText } from '../text-file.ts'
import { type Assignment, parseSettings, type SettingsText, valuesOf } from './assignments.ts'
import { nearest, permanentVariables, variableNames } from './names.ts'
import { misspelt, placeOf, problemsIn, type SettingsProblem } from './problems.ts'

const pathVariables =
  /^(DATA_DIR|TLS_(CA|CERT|KEY)|SCREENING_RULES|OTEL_EXPORTER_OTLP_\w*(CERTIFICATE|CLIENT_KEY))$/

/**
 * The `.env` of this process, which need not exist. A clone has its own: a file of this name where
 * the user is belongs to another project. An installed package takes that of the current folder.
 */
export const settingsFile = isPackage ? settingsHere() : assetPath('.env')

function settingsHere(): string | undefined {
  if (!existsSync('.env')) return undefined
  const path = resolve('.env')
  // With NODE_OPTIONS in it, another user could let our processes run their code.
  const foreign = whyForeign(path, { isDefault: true })
  if (foreign === undefined) return path
  process.stderr.write(`${path} is not used: ${foreign}.\n`)
  return undefined
}

/** Empty if there is no such file. Throws like readText(). */
export function readSettings(file: string | undefined): SettingsText {
  try {
    return parseSettings(file === undefined ? '' : readText(file), 'env')
  } catch (error) {
    // Python keeps a virtual environment in a folder of this name.
    const isMissing = error instanceof Error && 'code' in error
    if (isMissing && ['ENOENT', 'EISDIR'].includes(String(error.code)))
      return readSettings(undefined)
    throw error
  }
}

/** Adds what the file sets and the environment does not. Doing it twice changes nothing. */
export function addSettings(environment: Record<string, string | undefined>, file?: string): void {
  const settings = valuesOf(readSettings(file))
  for (const [name, value] of Object.entries(settings)) {
    // The environment comes before the file, also under the other name of a variable.
    const other = otherName(name)
    if (other !== undefined && !(other in settings) && (environment[other] ?? value) !== value) {
      // A supervisor that knows only one name passes on what it reads in the file under the other.
      if (environment[name] === value) delete environment[name]
      continue
    }
    environment[name] ??= effectOf({ name, value }, file)
  }
  for (const name of Object.keys(environment)) {
    if (pathVariables.test(name)) environment[name] = expandHome(environment[name] ?? '')
  }
}

/** What a process would read that starts in `folder` with this environment. */
export function settingsIn(folder: string, given: Environment): Environment {
  const environment = { ...given }
  addSettings(environment, isPackage ? resolve(folder, '.env') : settingsFile)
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

/** `environment` is what addSettings() has made with this file. */
export function settingsProblems(environment: Environment, file = settingsFile): PlacedProblem[] {
  const settings = readSettings(file)
  const last = new Map(settings.assignments.map((one) => [one.name, one]))
  const isOverridden = (one: Assignment): boolean => environment[one.name] !== effectOf(one, file)
  const isSetElsewhere = (name: string): boolean => {
    const own = last.get(name)
    return own === undefined ? environment[name] !== undefined : isOverridden(own)
  }
  const overridden = [...last.values()]
    .filter((one) => isOverridden(one) && variableNames().has(one.name))
    .map(({ line, name }): SettingsProblem => {
      const found = `${name} is also set in the environment, and that counts`
      return { line, kind: 'note', found, advice: 'to use this line, unset it there' }
    })
  // A shell has many variables for other programs, so only the worst typos are looked for.
  const inEnvironment = Object.keys(environment).flatMap((name) => {
    const meant = last.has(name) ? undefined : nearest(name.toUpperCase(), permanentVariables)
    if (meant === undefined || environment[meant] !== undefined) return []
    return { ...misspelt(name, meant), place: 'The environment' }
  })
  const inFile = [...problemsIn(settings, isSetElsewhere), ...overridden]
  return [
    ...inFile.map((one) => ({ ...one, place: placeOf(file ?? '', one.line) })),
    ...inEnvironment,
  ]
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
