/** Makes the file `environment` of a machine, and refuses settings before anything restarts. */
import { existsSync } from 'node:fs'
import { RulesError } from '../../buyer/screening/rules.ts'
import { readRules } from '../../buyer/screening/screen.ts'
import { type ClusterConfig, clusterConfig } from '../../operations/cluster/config.ts'
import { loadConfig } from '../../platform/config.ts'
import { ConfigError } from '../../platform/config-reader.ts'
import { tracesConfig } from '../../platform/observability/traces-config.ts'
import { holdsSecret } from '../../platform/secrets/hide.ts'
import { parseSettings } from '../../platform/settings/assignments.ts'
import { renameGone } from '../../platform/settings/gone.ts'
import { placeOf } from '../../platform/settings/problems.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { clusterSettings } from './cluster-settings.ts'
import { parseHosts } from './hosts-file.ts'

const anySecret = 'not known here, and not needed'

/**
 * From the text of a hosts file, for a shell. `present` is what the machine has so far, or empty.
 * Throws UsageError or ConfigError.
 */
export function environmentFile(text: string, path: string, present: string): string {
  const file = parseHosts(text, path)
  const settings = clusterSettings(file)
  for (const warning of file.warnings) say(warning)
  refuseChangedSecrets(text, path, present)
  try {
    const config = loadConfig(clusterConfig, { CLUSTER_SECRET: anySecret, ...settings })
    for (const warning of loadConfig(tracesConfig, settings).traceWarnings) say(warning)
    // Only the machines of buyer servers need to have it.
    if (existsSync(config.screeningRules)) readRules(config.screeningRules, config)
  } catch (error) {
    if (error instanceof RulesError) throw new UsageError(error.message)
    if (!(error instanceof ConfigError)) throw error
    throw new ConfigError(error.problems, (variable) => file.origins.get(variable))
  }
  return Object.entries({ ...unsetVariables(settings), ...settings })
    .map(([name, value]) => shellLine(name, value))
    .join('')
}

/**
 * A start takes these from the last one unless they are set. Then a line that is removed from the
 * hosts file would go on counting.
 */
function unsetVariables(settings: Readonly<Record<string, string>>): Record<string, string> {
  const { currency, engines } = configOf(settings, anySecret)
  return {
    CURRENCY: currency,
    CUSTOMERS_ENGINE: engines.customers,
    PRODUCTS_ENGINE: engines.products,
    MARKETPLACE_NAME: '',
    CONSORTIUM: '',
    ADMIN_PORTALS: '',
    ORDER_PORTALS: '',
  }
}

/** The absolute paths in the settings, also those in the parameters of a URL or of NODE_OPTIONS. */
export function pathsIn(settings: Readonly<Record<string, string>>): string[] {
  return Object.values(settings).flatMap((value) =>
    value.startsWith('/') ? value : (value.match(/(?<=[= ])\/[^&\s]+/g) ?? []),
  )
}

/** It also reads the hosts file that an earlier release has installed. environmentFile() does not. */
export function configOf(settings: Record<string, string>, secret: string): ClusterConfig {
  return loadConfig(clusterConfig, renameGone({ CLUSTER_SECRET: secret, ...settings }))
}

function shellLine(name: string, value: string): string {
  return `${name}='${value.replaceAll("'", `'\\''`)}'\n`
}

/** 0.2.0 has stored secrets with their quotes, and replicas refuse their data under another one. */
function refuseChangedSecrets(text: string, path: string, present: string): void {
  for (const { line, name, value, quote } of parseSettings(text, 'hosts').assignments) {
    if (quote === '' || !holdsSecret(name, value)) continue
    if (!`\n${present}`.includes(`\n${shellLine(name, quote + value + quote)}`)) continue
    throw new UsageError(
      `${placeOf(path, line)}: ${name} would change, because this machine has it with its ` +
        'quotes; to keep it, put all of it in quotes of the other kind.',
    )
  }
}
