/** How the operator's commands connect to the groups. */
import { createLogger, type Logger } from '../../platform/observability/log.ts'
import type { ClusterConfig } from './config.ts'

type ClientOptions = { readonly secret: string; readonly dataDir: string; readonly logger: Logger }

/** The options of a group's client, except its members. */
export function asOperator({ clusterSecret: secret, dataDir }: ClusterConfig): ClientOptions {
  return { secret, dataDir, logger: silentLogger() }
}

/** A command tells the operator itself what has failed, so its clients log nothing. */
export function silentLogger(): Logger {
  return createLogger({ name: 'operator', level: 'silent' })
}
