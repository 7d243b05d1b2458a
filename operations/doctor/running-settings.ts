/** `doctor` checks its own settings. This compares them with those of the running processes. */
import { processEnvironment } from '../../platform/config.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { describeStale, otherSettings, staleSettings } from '../cluster/settings/stale.ts'
import { staleAdvice } from '../cluster/status/warnings.ts'
import { type Finding, warning } from '../cluster/preflight/finding.ts'

/** The variables that the findings with these subjects are about. */
const variablesOf: Readonly<Record<string, RegExp>> = {
  Stripe: /^(STRIPE_\w+|PAYMENT_PROVIDER)$/,
  mail: /^(SMTP_URL|MAIL_FROM)$/,
  pictures: /^PICTURES_S3_/,
  currency: /^CURRENCY/,
  TLS: /^TLS_/,
  secret: /^CLUSTER_SECRET$/,
  database: /^(DATABASE_URL|\w+_ENGINE|PG\w+)$/,
}

/** Adds a warning for each difference. No finding stays `ok` for a value that is not in use. */
export function withRunningSettings(findings: readonly Finding[], cluster: Cluster): Finding[] {
  const stale = staleSettings(cluster.directory)
  const others = [...otherSettings(cluster.directory, processEnvironment())].flatMap(
    ([name, variables]) => {
      const rest = variables.filter((variable) => !stale.get(name)?.includes(variable))
      return rest.length === 0 ? [] : [[name, rest] as const]
    },
  )
  const unused = [...new Set([...stale, ...others].flatMap(([, variables]) => variables))]
  const doubted = findings.map((finding) => {
    const own = unused.filter((variable) => variablesOf[finding.subject]?.test(variable))
    if (finding.level !== 'ok' || own.length === 0) return finding
    const found = `${finding.found}; but running processes have another ${own.join(', ')}`
    return warning(finding.subject, found, 'see the warnings about settings')
  })
  const ofShell = 'this shell and the one that has started Agora differ; set it only in .env'
  return [
    ...doubted,
    ...describeStale(stale, '.env').map(({ found }) => warning('settings', found, staleAdvice)),
    ...describeStale(new Map(others), 'this terminal').map(({ found }) =>
      warning('settings', found, ofShell),
    ),
    ...checkSecretChanged(cluster),
  ]
}

function checkSecretChanged({ config }: Cluster): Finding[] {
  if (!config.clusterSecretChanged) return []
  const found = 'CLUSTER_SECRET_CHANGED is yes, so a start would accept any secret'
  return [warning('secret', found, 'remove it once every replica has run with the new secret')]
}
