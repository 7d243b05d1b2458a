/**
 * Variables that Agora no longer has. Whoever sets one is refused, because ignoring it could end
 * the trade with partners, or open the portals to everybody.
 */
import type { ConfigProblem, Environment } from '../config-reader.ts'
import { hidden } from '../secrets/hide.ts'

/** Each with its new name, if it has one. */
const gone: ReadonlyMap<string, string | undefined> = new Map([
  ['CONSORTIUM_SAME_DECIMALS', undefined],
  ['PARTNERS', 'CONSORTIUM'],
  ['PARTNER_ITEMS_MAX', 'CONSORTIUM_ITEMS_MAX'],
  ['PARTNER_KEY', 'PORTAL_KEY'],
  ['PARTNER_KEYS', 'PORTAL_KEYS'],
])

/** An empty value counts, too, because whoever writes `PARTNERS=` wants to end all trade. */
export function goneProblems(environment: Environment): ConfigProblem[] {
  return Object.keys(environment)
    .filter((variable) => gone.has(variable) && environment[variable] !== undefined)
    .map((variable) => {
      const name = gone.get(variable)
      const finding = name ? `is now called ${name}. Rename it.` : 'no longer exists. Remove it.'
      return { variable, value: hidden, expected: 'no value', finding }
    })
}

/**
 * Changes `settings` to the new names. Use it only for what an earlier release has accepted: the
 * environment that its supervisor has or passes on, and the hosts file that it has installed.
 */
export function renameGone<Settings extends Record<string, string | undefined>>(
  settings: Settings,
): Settings {
  const values: Record<string, string | undefined> = settings
  for (const [former, name] of gone) {
    if (!(former in values)) continue
    if (name !== undefined && !values[name]?.trim()) values[name] = values[former]
    delete values[former]
  }
  return settings
}
