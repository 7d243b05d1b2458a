/**
 * The authority of a cluster, and the certificates that it issues. Its key is derived from the
 * cluster's secret. So all machines with the same secret have the same authority, and no files need
 * to be distributed. Certificates never expire, because a wrong clock must not stop a cluster.
 */
import {
  createECDH,
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
} from 'node:crypto'
import { createRequire } from 'node:module'
import { isIP } from 'node:net'
import { type Credentials, deriveKey } from './cluster-key.ts'

/**
 * A certificate for `subject` and a new key. `names`: the host names and IP addresses of the servers
 * that it may be.
 */
export function issueCertificate(
  clusterSecret: string,
  subject: string,
  names: readonly string[],
): Credentials {
  const authority = authorityKey(clusterSecret)
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' })
  return {
    ca: signed({ subject: authorityName, publicKey: createPublicKey(authority) }, authority),
    certificate: signed({ subject, publicKey, names }, authority),
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  }
}

const authorityName = 'Agora cluster'

function authorityKey(clusterSecret: string): KeyObject {
  const ecdh = createECDH('prime256v1')
  // Throws for one of 2^32 keys, which are not on the curve.
  ecdh.setPrivateKey(deriveKey(clusterSecret, 'authority'))
  const base64url = (bytes: Buffer): string => bytes.toString('base64url')
  // 0x04, x, y
  const point = ecdh.getPublicKey()
  const x = base64url(point.subarray(1, 33))
  const y = base64url(point.subarray(33))
  const key = { kty: 'EC', crv: 'P-256', d: base64url(ecdh.getPrivateKey()), x, y }
  return createPrivateKey({ format: 'jwk', key })
}

type Holder = {
  readonly subject: string
  readonly publicKey: KeyObject
  /** Undefined: the authority itself. */
  readonly names?: readonly string[]
}

const validity = { notBefore: new Date(0), notAfter: new Date('9999-12-31T23:59:59Z') }

/** A certificate (RFC 5280) as PEM. */
function signed({ subject, publicKey, names }: Holder, authority: KeyObject): string {
  const { x509, AsnConvert, OctetString } = loadLibrary()
  const named = (utf8String: string) => {
    const value = new x509.AttributeValue({ utf8String })
    const commonName = new x509.AttributeTypeAndValue({ type: '2.5.4.3', value })
    return new x509.Name([new x509.RelativeDistinguishedName([commonName])])
  }
  const extension = (extnID: string, value: object, critical = false) => {
    const extnValue = new OctetString(AsnConvert.serialize(value))
    return new x509.Extension({ extnID, critical, extnValue })
  }
  const isAuthority = names === undefined
  const { keyCertSign, digitalSignature } = x509.KeyUsageFlags
  const usage = new x509.KeyUsage(isAuthority ? keyCertSign : digitalSignature)
  const ownId = new x509.SubjectKeyIdentifier(keyId(publicKey))
  const issuerId = new x509.KeyIdentifier(keyId(createPublicKey(authority)))
  // Strict clients, such as Python's, insist on all of these.
  const extensions = [
    extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: isAuthority }), true),
    extension(x509.id_ce_keyUsage, usage, true),
    extension(x509.id_ce_subjectKeyIdentifier, ownId),
    extension(
      x509.id_ce_authorityKeyIdentifier,
      new x509.AuthorityKeyIdentifier({ keyIdentifier: issuerId }),
    ),
  ]
  if (names !== undefined && names.length > 0) {
    const all = names.map((name) =>
      isIP(name) === 0
        ? new x509.GeneralName({ dNSName: name })
        : new x509.GeneralName({ iPAddress: name }),
    )
    extensions.push(extension(x509.id_ce_subjectAltName, new x509.SubjectAlternativeName(all)))
  }
  const ecdsaWithSha256 = new x509.AlgorithmIdentifier({ algorithm: '1.2.840.10045.4.3.2' })
  const serialNumber = randomBytes(16)
  // A positive number without leading zeros.
  serialNumber[0] = 0x41
  const tbsCertificate = new x509.TBSCertificate({
    version: x509.Version.v3,
    serialNumber: arrayBuffer(serialNumber),
    signature: ecdsaWithSha256,
    issuer: named(authorityName),
    validity: new x509.Validity(validity),
    subject: named(subject),
    subjectPublicKeyInfo: AsnConvert.parse(
      publicKey.export({ type: 'spki', format: 'der' }),
      x509.SubjectPublicKeyInfo,
    ),
    extensions: new x509.Extensions(extensions),
  })
  const content = Buffer.from(AsnConvert.serialize(tbsCertificate))
  const certificate = new x509.Certificate({
    tbsCertificate,
    signatureAlgorithm: ecdsaWithSha256,
    signatureValue: arrayBuffer(sign('sha256', content, authority)),
  })
  const base64 = Buffer.from(AsnConvert.serialize(certificate)).toString('base64')
  const lines = base64.match(/.{1,64}/g) ?? []
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n')
}

function keyId(key: KeyObject): Buffer {
  const encoded = key.export({ type: 'spki', format: 'der' })
  return createHash('sha256').update(encoded).digest().subarray(0, 20)
}

/**
 * Only when it is needed: most processes get their certificate from the one that starts them.
 * scripts/bundle.mjs finds the calls of `load` by their text.
 */
function loadLibrary() {
  const load = createRequire(import.meta.url)
  const x509: typeof import('@peculiar/asn1-x509') = load('@peculiar/asn1-x509')
  const asn1: typeof import('@peculiar/asn1-schema') = load('@peculiar/asn1-schema')
  return { x509, ...asn1 }
}

function arrayBuffer(bytes: Buffer): ArrayBuffer {
  return new Uint8Array(bytes).buffer
}
