/**
 * Finds the settings with which a process runs, but would not start again: this version may refuse
 * what an older one has accepted, and files may have changed.
 */
import { RulesError } from '../../../buyer/screening/rules.ts'
import { readRules } from '../../../buyer/screening/screen.ts'
import { loadConfig, processEnvironment } from '../../../platform/config.ts'
import { ConfigError, type Environment } from '../../../platform/config-reader.ts'
import { tracesConfig } from '../../../platform/observability/traces-config.ts'
import { settingsIn } from '../../../platform/settings/env-file.ts'
import type { Cluster } from '../cluster.ts'
import { environmentOf } from '../processes/environment.ts'
import { clusterConfig } from '../config.ts'
import type { ProcessRecord } from '../directory.ts'
import { isRunning, type RecordedProcess, surroundingsOf } from '../processes/running.ts'
import { changesFor } from '../settings/apply.ts'

/**
 * Undefined: each would start again. Where the system does not tell what a process has, the
 * settings of `terminal` must do.
 */
export function refusedSettings(
  targets: readonly RecordedProcess[],
  terminal?: Cluster,
): string | undefined {
  for (const target of targets) {
    const { part, process: one } = target
    // A process that gets other settings has them checked by its supervisor.
    if (!isRunning(part, one) || changesFor(target).length > 0) continue
    try {
      const environment = nextEnvironment(one, terminal)
      if (environment === undefined) continue
      const config = loadConfig(clusterConfig, environment)
      loadConfig(tracesConfig, environment)
      if (one.group === 'buyers') readRules(config.screeningRules, config)
    } catch (error) {
      if (!(error instanceof ConfigError || error instanceof RulesError)) throw error
      const refusal = `${one.name} would not start again. Nothing was restarted.\n${error.message}`
      if (error instanceof RulesError) return refusal
      return `${refusal}
Correct that in .env. If it is set in the environment, stop Agora, and start it without that value.`
    }
  }
  return undefined
}

function nextEnvironment(
  { pid, group }: ProcessRecord,
  terminal: Cluster | undefined,
): Environment | undefined {
  const found = pid === undefined ? undefined : surroundingsOf(pid)
  if (found !== undefined) return settingsIn(found.folder, found.environment)
  return terminal && { ...processEnvironment(), ...environmentOf(terminal, group) }
}
