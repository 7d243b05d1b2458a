/** The variables of the payment service: for the service itself, and for servers that call it. */
import { join } from 'node:path'
import { type HostPort, hostOf } from '../common/host-port.ts'
import { type Credentials, deriveKey } from '../platform/secrets/cluster-key.ts'
import { credentialsOf, paymentName } from '../platform/secrets/cluster-secret.ts'
import { readCredentials, secretConfig, type TlsFiles } from '../platform/config.ts'
import { currencyConfig } from '../platform/currency-config.ts'
import type { ConfigReader } from '../platform/config-reader.ts'

export function paymentConfig(read: ConfigReader) {
  const paymentUrl = read.url('PAYMENT_URL', ['http', 'https']) ?? 'https://127.0.0.1:5090/payment'
  read.listening('PAYMENT_URL', [paymentAddress(paymentUrl)])
  const hint = 'or nothing: then it comes from CLUSTER_SECRET'
  const ownKey = read.secret('PAYMENT_API_KEY', { required: false, hint })
  const isSelfSufficient =
    ownKey !== undefined && (!isHttps(paymentUrl) || read.optional('TLS_CERT') !== undefined)
  const { clusterSecret } = isSelfSufficient ? { clusterSecret: '' } : secretConfig(read)
  return {
    ...currencyConfig(read),
    paymentUrl,
    payment: {
      /**
       * Callers send it in the header X-Api-Key. By default, all processes of a cluster derive the
       * same one from its secret.
       */
      get apiKey() {
        return ownKey ?? deriveKey(clusterSecret, 'payment').toString('base64url')
      },
      /** PAYMENT_API_KEY, if it is set. */
      ownKey,
      /** Empty: the service has a key and certificates of its own. */
      clusterSecret,
      /** The share of payments that are approved. Test cards have fixed answers instead. */
      approvalRate: read.fraction('PAYMENT_APPROVAL_RATE', 0.9, [0, 1]),
      /** The same seed approves the same payments. */
      seed: read.integer('PAYMENT_SEED', 1, [0, 4_294_967_295]),
    },
  }
}

/** What its callers trust. `serverName`: the name in its certificate. Default: its address. */
export type Trusted = { readonly ca: string; readonly serverName?: string }

/**
 * With https, the certificate comes from the cluster's own authority, so a process that takes the
 * port of the service gets neither cards nor the key. Without a secret (a service that clusters
 * share), it comes from the operator. Undefined: without TLS.
 */
export function paymentTls(
  paymentUrl: string,
  tls: TlsFiles | undefined,
  clusterSecret: string,
): { readonly credentials: Credentials; readonly trusted: Trusted } | undefined {
  if (!isHttps(paymentUrl)) return undefined
  const given = clusterSecret === '' ? readCredentials(tls) : undefined
  if (given !== undefined) return { credentials: given, trusted: { ca: given.ca } }
  const credentials = credentialsOf(clusterSecret)
  return { credentials, trusted: { ca: credentials.ca, serverName: paymentName } }
}

function isHttps(url: string): boolean {
  return new URL(url).protocol === 'https:'
}

/** Where the payment service listens. */
export function paymentAddress(paymentUrl: string): HostPort {
  const url = new URL(paymentUrl)
  const defaultPort = url.protocol === 'https:' ? 443 : 80
  return { host: hostOf(url), port: url.port === '' ? defaultPort : Number(url.port) }
}

export const ledgerFileIn = (dataDir: string): string => join(dataDir, 'payment', 'ledger.jsonl')
