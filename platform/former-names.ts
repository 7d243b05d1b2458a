/** Variables that were renamed. Their former names keep working. */
import type { ConfigReader } from './config-reader.ts'

const formerNames = {
  CONSORTIUM: 'PARTNERS',
  CONSORTIUM_ITEMS_MAX: 'PARTNER_ITEMS_MAX',
  PORTAL_KEY: 'PARTNER_KEY',
  PORTAL_KEYS: 'PARTNER_KEYS',
} as const

/** The former name for the present one, and the other way round. Undefined: it has one name. */
export function otherName(variable: string): string | undefined {
  return Object.entries(formerNames)
    .find((names) => names.includes(variable))
    ?.find((name) => name !== variable)
}

/**
 * The name under which `variable` is set. Read it by that name, so that a problem names what the
 * user has written. Refuses two different values, without showing them: they may be keys.
 */
export function nameInUse(read: ConfigReader, variable: keyof typeof formerNames): string {
  const former = formerNames[variable]
  const [value, formerValue] = [read.optional(variable), read.optional(former)]
  if (formerValue === undefined) return variable
  if (value === undefined) return former
  if (value !== formerValue) {
    read.refuse(
      variable,
      `the same value as its former name ${former}. Set only one of them`,
      '***',
    )
  }
  return variable
}
