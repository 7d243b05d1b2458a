/**
 * What an upgrade to this version of the customers group changes. How to add to it:
 * "Change what is stored" in CONTRIBUTING.md.
 */
import type { Migration } from '../replication/state-machine/migrations.ts'
import type { CustomersCommand } from './commands/command.ts'

export const migrations: readonly Migration[] = [
  {
    to: 2,
    // Where sessions were started, for the list of sessions.
    sql: `
      ALTER TABLE state.sessions
        ADD COLUMN started_at_ms bigint NOT NULL DEFAULT 0,
        ADD COLUMN address text COLLATE "C" NOT NULL DEFAULT '',
        ADD COLUMN program text COLLATE "C" NOT NULL DEFAULT '',
        ADD COLUMN id text COLLATE "C" NOT NULL
          GENERATED ALWAYS AS (left(encode(sha256(decode(token_hash, 'hex')), 'hex'), 16)) STORED;
      ALTER TABLE state.sessions
        ALTER COLUMN started_at_ms DROP DEFAULT,
        ALTER COLUMN address DROP DEFAULT,
        ALTER COLUMN program DROP DEFAULT`,
  },
]

/** Version 5 has the same commands. */
export function inVersionBefore(command: CustomersCommand): CustomersCommand {
  return command
}
