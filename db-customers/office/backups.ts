/** Finds the last backup. The audit log has it, so every replica knows, whatever it has missed. */
import type { BackupStatus, ReadBackupStatus } from '../../replication/replica/watch/details.ts'

/** It is recorded when the file is complete. */
export const backupAction = 'back up'

const firstOf = (role: string): string =>
  `(SELECT created_at_ms FROM state.accounts WHERE role = '${role}' ORDER BY id LIMIT 1)`

const statusSql = `
  SELECT (SELECT max(at_ms) FROM state.actions WHERE action = '${backupAction}') AS "lastAtMs",
    least(${firstOf('seller')}, ${firstOf('buyer')}) AS "firstAccountAtMs"`

export const readBackupStatus: ReadBackupStatus = async (pool) =>
  (await pool.query(statusSql)).rows[0] as BackupStatus
