/** Checks whether certificate, key and authority belong together, and how long they are valid. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { messageOf } from '../../common/errors.ts'
import type { TlsFiles } from '../../platform/config.ts'
import { firstToExpire } from '../../platform/observability/certificates.ts'
import { readText } from '../../platform/text-file.ts'
import { renewalDays } from '../cluster/status/warnings.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'

const dayMs = 86_400_000

/** `isNeeded`: some addresses can be reached from other machines. */
export async function checkCertificates(
  tls: TlsFiles | undefined,
  { isNeeded }: { readonly isNeeded: boolean },
): Promise<Finding> {
  if (tls === undefined) {
    if (!isNeeded) return ok('TLS', 'not configured, and not needed on one machine')
    const advice = 'set TLS_CA, TLS_CERT and TLS_KEY: without them, passwords are sent unencrypted'
    return warning('TLS', 'not configured', advice)
  }
  try {
    const { caPath, certPath, keyPath } = tls
    const pems = { ca: readText(caPath), cert: readText(certPath), key: readText(keyPath) }
    return checkPems(pems, Date.now())
  } catch (problem) {
    const advice = 'TLS_CA, TLS_CERT and TLS_KEY must be readable PEM files'
    return error('TLS', messageOf(problem), advice)
  }
}

type Pems = Readonly<Record<'ca' | 'cert' | 'key', string | Buffer>>

/** Throws if one of them cannot be parsed. */
export function checkPems({ ca, cert, key }: Pems, nowMs: number): Finding {
  const certificate = new X509Certificate(cert)
  const authority = new X509Certificate(ca)
  const names = certificate.subjectAltName ?? certificate.subject
  if (!certificate.checkPrivateKey(createPrivateKey(key))) {
    return error('TLS', names, 'TLS_KEY is not the key of TLS_CERT')
  }
  if (!certificate.verify(authority.publicKey)) {
    return error('TLS', names, 'TLS_CERT was not issued by TLS_CA')
  }
  if (Date.parse(certificate.validFrom) > nowMs) {
    return error('TLS', `not valid before ${certificate.validFrom}`, 'check the clock')
  }
  const ends = [cert, ca].map((pem) => firstToExpire(String(pem))?.expiresAtMs ?? Infinity)
  const daysLeft = Math.floor((Math.min(...ends) - nowMs) / dayMs)
  const advice = 'renew TLS_CERT or TLS_CA, then restart all processes'
  if (daysLeft < 0) return error('TLS', `${names}; expired ${-daysLeft} days ago`, advice)
  const found = `${names}; valid for ${daysLeft} days`
  return daysLeft < renewalDays ? warning('TLS', found, advice) : ok('TLS', found)
}
