/** Keeps a copied data directory from acting in the name of its original (decision 0080). */
import { UsageError } from '../../../roles/cli/failures.ts'
import type { ClusterConfig } from '../config.ts'
import type { ClusterDirectory } from '../directory.ts'
import { isCopy, originalOf } from './place.ts'

const namesOf = (uses: Readonly<Record<string, boolean>>): string[] =>
  Object.keys(uses).filter((name) => uses[name])

/** Whom a marketplace with these settings would reach with data that was restored from a backup. */
export function reachedAfterRestore(config: ClusterConfig): string[] {
  return namesOf({
    'payments at Stripe': config.stripe !== undefined,
    emails: config.mail.smtp !== undefined,
    webhooks: config.webhooks.length > 0,
    'MQTT broker': config.mqttUrl !== undefined,
  })
}

/** A restore pauses partners, and gets new names for its pictures and backups. A copy does not. */
function reachedByCopy(config: ClusterConfig): string[] {
  const others = namesOf({
    'bucket of pictures': config.pictureBucket !== undefined,
    backups: config.backups !== undefined,
    partners: config.partners.length > 0,
    database: Object.values(config.engines).includes('postgres'),
    'public address': config.isPublic,
  })
  return [...reachedAfterRestore(config), ...others]
}

/** A copy that reaches nobody, as that of a demo, is not refused. Throws UsageError or NewerData. */
export function refuseCopy(directory: ClusterDirectory, config: ClusterConfig): void {
  const reached = reachedByCopy(config)
  if (reached.length === 0 || !isCopy(directory)) return
  const original = originalOf(directory)
  const what = original ? `is a copy of ${original.path}` : 'was copied or moved here'
  const flag = `--data-dir ${directory.path}`
  throw new UsageError(`${directory.path} ${what}, and nothing was changed.
With these settings it would use the marketplace's ${reached.join(', ')}. Say once what it is:
  The marketplace itself, moved while it was stopped:  ./agora confirm-move ${flag}
  An older copy that replaces lost data:               ./agora after-restore ${flag}
  A copy for trying things, which reaches nobody:      ./agora rehearse ${flag}`)
}
