/** Screens purchases by the rules in a file, and notices when an operator changes it. */
import { existsSync, watchFile } from 'node:fs'
import type { Currency } from '../../common/money.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { RefusedFile, readText } from '../../platform/text-file.ts'
import type { Clock, Ports } from '../../purchases/ports.ts'
import { gatherFacts, type Lookups } from './facts.ts'
import { parseRules, type Rules, RulesError } from './rules.ts'

/** For all facts of a purchase together. */
const FACTS_WITHIN_MS = 500
const LOOK_EVERY_MS = 1_000

export function createScreen(
  currentRules: () => Rules,
  { products, clock }: { readonly products: Lookups; readonly clock: Clock },
): Ports['screen'] {
  return async (purchase, ofPurchase) => {
    const rules = currentRules()
    const deadline = { ...ofPurchase, atUnixMs: clock.nowMs() + FACTS_WITHIN_MS }
    return rules.judge(await gatherFacts(rules.subjects, { purchase, products, deadline }))
  }
}

/** Throws RulesError, which names the file. */
export function readRules(path: string, currency: Currency): Rules {
  try {
    if (!existsSync(path)) throw new Error('There is no such file.')
    return parseRules(readText(path), currency)
  } catch (cause) {
    if (cause instanceof RefusedFile) throw new RulesError(cause.message, { cause })
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new RulesError(`The screening rules in ${path} cannot be used.\n${reason}`, { cause })
  }
}

export type RulesFile = {
  /** The latest valid ones. */
  rules: Rules
  /** Of what is in the file now. */
  isValid: boolean
}

/**
 * Keeps the result up to date. Throws RulesError if the file is not valid at the start: a server
 * must not let everything through because of a typo.
 */
export function followRules(path: string, currency: Currency, logger: Logger): Readonly<RulesFile> {
  const file: RulesFile = { rules: readRules(path, currency), isValid: true }
  watchFile(path, { interval: LOOK_EVERY_MS, persistent: false }, (now) => {
    try {
      // Reading a pipe would make all buyers wait.
      if (now.isFIFO()) throw new RulesError(`${path} is not a regular file.`)
      file.rules = readRules(path, currency)
      file.isValid = true
      logger.info({ path, rules: file.rules.names.length }, 'the screening rules have changed')
    } catch (error) {
      file.isValid = false
      logger.error({ reason: (error as RulesError).message }, 'the earlier screening rules stay')
    }
  })
  return file
}
