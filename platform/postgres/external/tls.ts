/** The TLS options for a host of DATABASE_URL, from the files that the URL names. */
import { existsSync, readdirSync } from 'node:fs'
import { isIP } from 'node:net'
import { delimiter, join } from 'node:path'
import {
  type ConnectionOptions,
  checkServerIdentity,
  createSecureContext,
  type SecureContext,
  type SecureContextOptions,
  type SecureVersion,
} from 'node:tls'
import { messageOf } from '../../../common/errors.ts'
import { readText } from '../../text-file.ts'
import { UnusableDatabase } from '../errors.ts'
import type { Host, UrlSettings } from './parameters.ts'

/** Reads the files each time, so that they can be renewed. Throws UnusableDatabase. */
export function tlsOptions(settings: UrlSettings, host: Host): ConnectionOptions | false {
  const { encryption, values } = settings
  const isSocket = host.name.startsWith('/') && host.address === undefined
  if (encryption === 'off' || isSocket) return false
  const name = host.name || host.address || 'localhost'
  return {
    secureContext: contextOf(contextOptions(values)),
    // Otherwise NODE_TLS_REJECT_UNAUTHORIZED could switch it off.
    rejectUnauthorized: encryption !== 'none',
    checkServerIdentity: (_, certificate) =>
      encryption === 'full' ? checkServerIdentity(name, certificate) : undefined,
    ...(isIP(name) === 0 && { servername: name }),
  }
}

function contextOptions(values: UrlSettings['values']): SecureContextOptions {
  const read = (name: 'sslrootcert' | 'sslcert' | 'sslkey' | 'sslcrl'): string | undefined => {
    const path = values[name]
    return path === undefined ? undefined : readPem(name, path)
  }
  const hasCertificate = values.sslcertmode !== 'disable'
  if (hasCertificate && (values.sslcert === undefined) !== (values.sslkey === undefined)) {
    throw new UnusableDatabase('DATABASE_URL needs both sslcert and sslkey, or neither')
  }
  return {
    ca: values.sslrootcert === 'system' ? systemAuthorities() : read('sslrootcert'),
    // Node reads only the first list of a text.
    crl: read('sslcrl')?.split(/(?<=-----END X509 CRL-----)\s*(?=-)/),
    ...(hasCertificate && { cert: read('sslcert'), key: read('sslkey') }),
    passphrase: values.sslpassword,
    minVersion: values.ssl_min_protocol_version === 'TLSv1.3' ? 'TLSv1.3' : 'TLSv1.2',
    maxVersion: values.ssl_max_protocol_version as SecureVersion | undefined,
  }
}

function readPem(name: string, path: string): string {
  try {
    const text = readText(path)
    // With an empty `ca`, Node would trust its own authorities.
    if (!text.includes('-----BEGIN ')) throw new Error(`${path} is not in the PEM format`)
    return text
  } catch (error) {
    // Providers also hand out the contents of a key, which do not belong into a message.
    const reason = path.includes('-----') ? 'it must be the name of a file' : messageOf(error)
    throw new UnusableDatabase(`${name} of DATABASE_URL cannot be used: ${reason}`)
  }
}

/** Of Debian, Red Hat, SUSE, and of Alpine and macOS. */
const systemBundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
]

/** Where OpenSSL looks. Undefined if the system has none: Node's own authorities count then. */
function systemAuthorities(): string[] | undefined {
  const { SSL_CERT_FILE, SSL_CERT_DIR = '' } = process.env
  const bundle = SSL_CERT_FILE || systemBundles.find((path) => existsSync(path))
  const hashed = SSL_CERT_DIR.split(delimiter)
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
    .filter((path) => /[\da-f]{8}\.\d+$/.test(path) && existsSync(path))
  const files = [...(bundle === undefined ? [] : [bundle]), ...hashed]
  return files.length === 0 ? undefined : files.map((path) => readPem('sslrootcert', path))
}

/** Parsing a system's authorities takes longer than the rest of a connection. */
let latest: { readonly key: string; readonly context: SecureContext } | undefined

function contextOf(options: SecureContextOptions): SecureContext {
  const key = JSON.stringify(options)
  try {
    if (latest?.key !== key) latest = { key, context: createSecureContext(options) }
    return latest.context
  } catch (error) {
    throw new UnusableDatabase(
      `sslcert, sslkey or sslcrl of DATABASE_URL cannot be used (${messageOf(error)}). ` +
        'The key must belong to the certificate, and an encrypted one needs sslpassword',
    )
  }
}
