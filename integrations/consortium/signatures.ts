/**
 * Signs and checks what marketplaces send each other: HTTP Message Signatures (RFC 9421) with
 * Ed25519, over a digest of the body (RFC 9530).
 *
 * A request names its receiver, so it is worthless at any other marketplace. An answer covers its
 * request, with a nonce, so it is worthless as the answer to any other.
 */
import { createHash, createPrivateKey, createPublicKey, randomUUID } from 'node:crypto'
import { createSigner, createVerifier, httpbis, type SigningKey } from 'http-message-signatures'
import { deriveKey } from '../../platform/secrets/cluster-key.ts'
import type { Partner } from './config.ts'

type Headers = Readonly<Record<string, string>>

/** `target`: path and query. The names of headers are in lower case. */
export type Request = {
  readonly method: string
  readonly target: string
  readonly headers: Headers
  readonly body: string
}
export type Answer = { readonly status: number; readonly headers: Headers; readonly body: string }

/** A signed request of a partner, or our request with its signed answer. */
export type Evidence = { readonly request: Request; readonly answer?: Answer }

export const signedHeaders = [
  'content-digest',
  'agora-to',
  'agora-nonce',
  'signature-input',
  'signature',
]

const ofRequest = [
  '"@method"',
  '"@path"',
  '"@query"',
  '"content-digest"',
  '"agora-to"',
  '"agora-nonce"',
]
const ofAnswer = ['"@status"', '"content-digest"', ...ofRequest.map((field) => `${field};req`)]

/** Who we are. */
export type Identity = {
  readonly name: string
  readonly key: SigningKey
  readonly publicKey: string
}

/** In PKCS #8, this comes before the 32 bytes of an Ed25519 key (RFC 8410). */
const pkcs8Prefix = Buffer.from('302e020100300506032b657004220420', 'hex')

/** The key comes from the cluster's secret, so all buyer servers have the same. */
export function identityOf(name: string, clusterSecret: string): Identity {
  const der = Buffer.concat([pkcs8Prefix, deriveKey(clusterSecret, 'consortium')])
  const privateKey = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' })
  const { x: publicKey = '' } = createPublicKey(privateKey).export({ format: 'jwk' })
  return { name, key: createSigner(privateKey, 'ed25519', name), publicKey }
}

const digestOf = (body: string): string =>
  `sha-256=:${createHash('sha256').update(body).digest('base64')}:`

/** The host is not covered: proxies change it, and `agora-to` names the receiver. */
const forLibrary = ({ method, target, headers }: Request) => ({
  method,
  url: `http://partner${target}`,
  headers: { ...headers },
})

const signing = (self: Identity, fields: string[], nowMs: number) => ({
  key: self.key,
  fields,
  params: ['created', 'keyid', 'alg'],
  paramValues: { created: new Date(nowMs) },
})

function inLowerCase(headers: Record<string, string | string[]>): Headers {
  const entries = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), `${value}`])
  return Object.fromEntries(entries)
}

export async function signRequest(
  self: Identity,
  given: Omit<Request, 'headers'>,
  { to, nowMs }: { readonly to: string; readonly nowMs: number },
): Promise<Request> {
  const headers = {
    'content-digest': digestOf(given.body),
    'agora-to': to,
    'agora-nonce': randomUUID(),
  }
  const message = forLibrary({ ...given, headers })
  const signed = await httpbis.signMessage(signing(self, ofRequest, nowMs), message)
  return { ...given, headers: inLowerCase(signed.headers) }
}

export async function signAnswer(
  self: Identity,
  { status, body }: Omit<Answer, 'headers'>,
  { to, nowMs }: { readonly to: Request; readonly nowMs: number },
): Promise<Answer> {
  const message = { status, headers: { 'content-digest': digestOf(body) } }
  const signed = await httpbis.signMessage(signing(self, ofAnswer, nowMs), message, forLibrary(to))
  return { status, body, headers: inLowerCase(signed.headers) }
}

/**
 * Who claims to have signed, and when. Undefined unless there is one signature, over exactly our
 * fields. The library alone would also take one over the same fields of the wrong message.
 */
export function statedSigner({ request, answer }: Evidence) {
  const start = `sig=(${(answer ? ofAnswer : ofRequest).join(' ')})`
  const input = (answer ?? request).headers['signature-input'] ?? ''
  const rest = input.startsWith(start) ? input.slice(start.length) : ''
  const [, created, name] = /^;created=(\d{1,12});keyid="([\w-]+)";alg="ed25519"$/.exec(rest) ?? []
  return name === undefined ? undefined : { name, atMs: Number(created) * 1_000 }
}

const verifiers = new WeakMap<Partner, ReturnType<typeof createVerifier>>()

/** Whether the partner has signed the answer, or else the request. Its age does not matter here. */
export async function isSignedBy(partner: Partner, evidence: Evidence): Promise<boolean> {
  const { request, answer } = evidence
  const isIntact = ({ headers, body }: Request | Answer) =>
    headers['content-digest'] === digestOf(body)
  if (statedSigner(evidence)?.name !== partner.name) return false
  if (!isIntact(request) || (answer && !isIntact(answer))) return false
  try {
    const key = { kty: 'OKP', crv: 'Ed25519', x: partner.publicKey }
    const verify =
      verifiers.get(partner) ?? createVerifier(createPublicKey({ key, format: 'jwk' }), 'ed25519')
    verifiers.set(partner, verify)
    const checking = { keyLookup: async () => ({ verify }), notAfter: Number.MAX_SAFE_INTEGER }
    const isValid = answer
      ? httpbis.verifyMessage(
          checking,
          { ...answer, headers: { ...answer.headers } },
          forLibrary(request),
        )
      : httpbis.verifyMessage(checking, forLibrary(request))
    return (await isValid) === true
  } catch {
    // The library throws for headers that are missing or malformed.
    return false
  }
}
