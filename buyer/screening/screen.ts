/** Screens purchases by the rules in a file, and notices when an operator changes it. */
import { watchFile } from 'node:fs'
import type { Logger } from '../../platform/log.ts'
import { readText } from '../../platform/text-file.ts'
import type { Clock, Ports } from '../purchase/ports.ts'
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
export function readRules(path: string): Rules {
  try {
    return parseRules(readText(path))
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new RulesError(`The screening rules in ${path} cannot be used.\n${reason}`, { cause })
  }
}

/**
 * Returns a function for the latest valid rules in the file. Throws RulesError if there are none at
 * the start: a server must not let everything through because of a typo.
 */
export function followRules(path: string, logger: Logger): () => Rules {
  let rules = readRules(path)
  watchFile(path, { interval: LOOK_EVERY_MS, persistent: false }, () => {
    try {
      rules = readRules(path)
      logger.info({ path, rules: rules.names.length }, 'the screening rules have changed')
    } catch (error) {
      logger.error({ reason: (error as RulesError).message }, 'the earlier screening rules stay')
    }
  })
  return () => rules
}
