/**
 * When the certificates expire that a process has loaded from the operator's files. Those of the
 * cluster's own authority never do.
 */
import { X509Certificate } from 'node:crypto'
import { Gauge } from 'prom-client'
import { processEnvironment, type TlsFiles } from '../config.ts'
import type { Environment } from '../config-reader.ts'
import { readText } from '../text-file.ts'
import type { Metrics } from './metrics.ts'
import { hasTraces } from './traces.ts'

/** Of the certificate that expires first among those of a setting. */
export type CertificateExpiry = {
  /** Such as TLS_CERT. */
  readonly setting: string
  readonly subject: string
  readonly expiresAtMs: number
}

/** Paths, by setting. */
export type CertificateFiles = Readonly<Record<string, string | undefined>>

export type CertificateSources = {
  /** If this process uses them. */
  readonly tls?: TlsFiles | undefined
  /** Files that it reads for each connection, so that a renewal needs no restart. */
  readonly reloaded?: CertificateFiles
  /** Default: that of the process. */
  readonly environment?: Environment
}

/**
 * Adds the gauge, and returns how to get the same for the status. Call it at the start, after
 * startTraces(): a process keeps a certificate even if its file is renewed.
 */
export function watchCertificates(
  metrics: Metrics,
  { tls, reloaded = {}, environment = processEnvironment() }: CertificateSources,
): () => CertificateExpiry[] {
  const loaded = expiriesIn({
    TLS_CERT: tls?.certPath,
    TLS_CA: tls?.caPath,
    NODE_EXTRA_CA_CERTS: environment.NODE_EXTRA_CA_CERTS,
    ...(hasTraces() && collectorFiles(environment)),
  })
  const all = (): CertificateExpiry[] => [...loaded, ...expiriesIn(reloaded)]
  new Gauge({
    name: 'agora_certificate_expiry_timestamp_seconds',
    help: 'When the first certificate of a setting expires',
    labelNames: ['setting'],
    registers: [metrics],
    collect() {
      this.reset()
      for (const { setting, expiresAtMs } of all()) this.set({ setting }, expiresAtMs / 1_000)
    },
  })
  return all
}

function collectorFiles(environment: Environment): CertificateFiles {
  return Object.fromEntries(
    ['CERTIFICATE', 'CLIENT_CERTIFICATE'].map((option) => {
      const own = `OTEL_EXPORTER_OTLP_TRACES_${option}`
      const setting = environment[own] ? own : `OTEL_EXPORTER_OTLP_${option}`
      return [setting, environment[setting]]
    }),
  )
}

function expiriesIn(files: CertificateFiles): CertificateExpiry[] {
  return Object.entries(files).flatMap(([setting, path]) => {
    try {
      const first = path ? firstToExpire(readText(path)) : undefined
      return first === undefined ? [] : [{ setting, ...first }]
    } catch {
      // Whatever uses the file reports that.
      return []
    }
  })
}

/** A longer file is a system's or a provider's list, in which some authority is always expiring. */
const ownCertificatesMax = 10

/**
 * Among a chain or a list of authorities, as PEM. One that was renewed, with the same name and key,
 * does not count. Throws if one cannot be parsed.
 */
export function firstToExpire(pem: string): Omit<CertificateExpiry, 'setting'> | undefined {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  if (blocks.length > ownCertificatesMax) return undefined
  const all = blocks.map((block) => new X509Certificate(block))
  const endOf = ({ validTo }: X509Certificate): number => Date.parse(validTo)
  const isRenewed = (one: X509Certificate): boolean =>
    one.subject === one.issuer &&
    all.some(
      (other) =>
        endOf(other) > endOf(one) &&
        other.subject === one.subject &&
        other.publicKey.equals(one.publicKey),
    )
  const [first] = all.filter((one) => !isRenewed(one)).sort((a, b) => endOf(a) - endOf(b))
  if (first === undefined) return undefined
  // A certificate may have only alternative names.
  const subject = (first.subject || first.subjectAltName || '').replaceAll('\n', ', ')
  return { subject, expiresAtMs: endOf(first) }
}
