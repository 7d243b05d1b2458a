/**
 * What each process may know of the cluster's secret. Whoever knows all of it can do everything. A
 * *part* is for the processes of one role: it has their certificate and the keys that they need. So
 * somebody who breaks into a seller server cannot change the members of a group.
 */
import { createHash, X509Certificate } from 'node:crypto'
import { issueCertificate } from './certificates.ts'
import {
  type Credentials,
  deriveKey,
  encodePart,
  type KeyPurpose,
  parsePart,
  PartialSecretError,
  rememberMade,
} from './cluster-key.ts'

/**
 * `monitoring`: reads metrics. `operator`: whoever knows the whole secret, such as the commands of
 * `./agora`.
 */
export const roles = [
  'customers',
  'products',
  'payment',
  'sellers',
  'buyers',
  'partners',
  'monitoring',
  'operator',
] as const
export type Role = (typeof roles)[number]

/**
 * Clients check that the certificate of a server has this name. Its address does not matter. So a
 * replica of one group cannot pose as one of the other.
 */
export const replicaName = (group: string): string => `${group}.replica.agora`
export const paymentName = 'payment.agora'

type Rights = { readonly serves: readonly string[]; readonly keys: readonly KeyPurpose[] }

const rights: Readonly<Record<Exclude<Role, 'operator'>, Rights>> = {
  customers: { serves: [replicaName('customers')], keys: ['identity', 'datagram'] },
  products: { serves: [replicaName('products')], keys: ['identity'] },
  // The other names are for people on the same machine who call it themselves.
  payment: { serves: [paymentName, 'localhost', '127.0.0.1', '::1'], keys: ['payment'] },
  sellers: { serves: [], keys: ['fingerprint', 'request-id'] },
  buyers: { serves: [], keys: ['fingerprint', 'request-id', 'payment', 'consortium'] },
  partners: { serves: [], keys: [] },
  monitoring: { serves: [], keys: [] },
}

/** The part for this role. Throws if `clusterSecret` is itself a part, for another role. */
export function secretFor(role: Exclude<Role, 'operator'>, clusterSecret: string): string {
  const part = parsePart(clusterSecret)
  if (part?.role === role) return clusterSecret
  if (part !== undefined) throw new PartialSecretError(part)
  return partFor(clusterSecret, role)
}

const partFor = rememberMade((clusterSecret, role: Exclude<Role, 'operator'>): string => {
  const { serves, keys } = rights[role]
  return encodePart({
    role,
    credentials: issueCertificate(clusterSecret, role, serves),
    keys: Object.fromEntries(
      keys.map((purpose) => [purpose, deriveKey(clusterSecret, purpose).toString('base64url')]),
    ),
  })
})

/** With which this process shows who it is. */
export const credentialsOf = rememberMade<void, Credentials>(
  (clusterSecret) =>
    parsePart(clusterSecret)?.credentials ??
    issueCertificate(clusterSecret, 'operator', [replicaName('*'), paymentName]),
)

/**
 * With this, `./agora status` asks a server why it is not ready. It is made from the public key of
 * the cluster's authority, which every part has, and which the ports for strangers never show.
 */
export const reasonsKeyOf = rememberMade<void, string>((clusterSecret) => {
  const { publicKey } = new X509Certificate(credentialsOf(clusterSecret).ca)
  const encoded = publicKey.export({ type: 'spki', format: 'der' })
  return createHash('sha256').update('reasons').update(encoded).digest('base64url')
})
