/** Gives each process only the secrets that it needs. */
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import type { ClusterConfig } from '../config.ts'
import { withoutBackups } from '../config/backups.ts'
import type { Group } from '../plan.ts'

type Variables = Readonly<Record<string, string>>

/** Empty, so that they override the environment and `.env`. */
const withoutMail = { SMTP_URL: '', MAIL_FROM: '' }
export const withoutStripe = {
  PAYMENT_PROVIDER: '',
  STRIPE_SECRET_KEY: '',
  STRIPE_WEBHOOK_SECRET: '',
}
const withoutBucketKeys = { PICTURES_S3_ACCESS_KEY: '', PICTURES_S3_SECRET_KEY: '' }

/**
 * The environment for the processes of a group, with their part of the secret. Only buyer servers
 * send mail and call Stripe, so only they get the secrets for that. Likewise, only products replicas
 * call the bucket of pictures, and no group makes backups.
 */
export function environmentOf(
  { environment, config }: { readonly environment: Variables; readonly config: ClusterConfig },
  group: Group,
): Variables {
  const CLUSTER_SECRET = secretFor(group, config.clusterSecret)
  return {
    ...environment,
    CLUSTER_SECRET,
    ...withoutBackups,
    ...(group !== 'buyers' && { ...withoutMail, ...withoutStripe }),
    ...(group !== 'products' && withoutBucketKeys),
  }
}
