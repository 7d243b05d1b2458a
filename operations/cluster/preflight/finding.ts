/** The result of one check, by `./agora doctor` or before a start, and how results are printed. */
import { counted } from '../../../common/plural.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { type Style, styled } from '../../../platform/terminal/style.ts'
import { answerShortener } from '../status/failed-checks.ts'

/**
 * `warning`: it works, but slower or less safely than it could. `error`: something does not work.
 */
export type Level = 'ok' | 'warning' | 'error'

export type Finding = {
  /** What was checked, in one or two words. */
  readonly subject: string
  readonly level: Level
  readonly found: string
  /** What to do about a warning or an error. */
  readonly advice?: string
}

export function ok(subject: string, found: string): Finding {
  return { subject, level: 'ok', found: hideSecrets(found) }
}

export function warning(subject: string, found: string, advice: string): Finding {
  return { subject, level: 'warning', found: hideSecrets(found), advice }
}

export function error(subject: string, found: string, advice: string): Finding {
  return { subject, level: 'error', found: hideSecrets(found), advice }
}

const styles: Readonly<Record<Level, Style>> = { ok: 'green', warning: 'yellow', error: 'red' }

export function formatFindings(findings: readonly Finding[]): string {
  const width = Math.max(...findings.map(({ subject }) => subject.length))
  const shorten = answerShortener()
  const lines = findings.flatMap(({ subject, level, found, advice }) => {
    const label = styled('stdout', styles[level], level.padEnd('warning'.length))
    const line = `${label}  ${subject.padEnd(width)}  ${shorten(subject, found)}`
    if (advice === undefined) return [line]
    const indent = ' '.repeat(width + 11)
    return [line, `${indent}→ ${advice.replaceAll('\n', `\n${indent}  `)}`]
  })
  return [...lines, '', summary(findings)].join('\n')
}

function summary(findings: readonly Finding[]): string {
  const count = (level: Level, noun: string): string => {
    return counted(findings.filter((finding) => finding.level === level).length, noun)
  }
  if (findings.every(({ level }) => level === 'ok')) return 'No problems found.'
  return `${count('error', 'error')}, ${count('warning', 'warning')}.`
}

/** 1 if something does not work. */
export function doctorExitCode(findings: readonly Finding[]): number {
  return findings.some(({ level }) => level === 'error') ? exitCodes.error : exitCodes.ok
}
