/**
 * Finds the settings with which a process runs, but would not start again: this version may refuse
 * what an older one has accepted, and files may have changed.
 */
import { RulesError } from '../../buyer/screening/rules.ts'
import { readRules } from '../../buyer/screening/screen.ts'
import { loadConfig, processEnvironment } from '../../platform/config.ts'
import { ConfigError, type Environment } from '../../platform/config-reader.ts'
import { tracesConfig } from '../../platform/observability/traces-config.ts'
import { settingsIn } from '../../platform/settings/env-file.ts'
import { type Cluster, environmentOf } from '../cluster.ts'
import { clusterConfig } from '../config.ts'
import type { ProcessRecord } from '../directory.ts'
import { surroundingsOf } from '../processes/running.ts'

type Running = Pick<ProcessRecord, 'name' | 'group' | 'pid'>

/** Undefined: each would start again. `stopAndStart` names the commands that change settings. */
export function refusedSettings(
  cluster: Cluster,
  running: readonly Running[],
  stopAndStart: string,
): string | undefined {
  for (const one of running) {
    try {
      const environment = nextEnvironment(cluster, one)
      const config = loadConfig(clusterConfig, environment)
      loadConfig(tracesConfig, environment)
      if (one.group === 'buyers') readRules(config.screeningRules, config)
    } catch (error) {
      if (!(error instanceof ConfigError || error instanceof RulesError)) throw error
      const refusal = `${one.name} would not start again. Nothing was restarted.\n${error.message}`
      if (error instanceof RulesError) return refusal
      return `${refusal}
A restarted process keeps its settings. To change them: ${stopAndStart}.`
    }
  }
  return undefined
}

/**
 * A supervisor passes on what it has read at its start, whatever `.env` says by now. Where the
 * system does not tell what that was, the settings of this terminal must do.
 */
function nextEnvironment(cluster: Cluster, { pid, group }: Running): Environment {
  const found = pid === undefined ? undefined : surroundingsOf(pid)
  if (found !== undefined) return settingsIn(found.folder, found.environment)
  return { ...processEnvironment(), ...environmentOf(cluster, group) }
}
