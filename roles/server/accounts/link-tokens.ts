/**
 * The tokens in the links of mails. A token is a sealed `Link`, so nothing has to store it. The
 * customers group decides whether that link still works.
 */
import type { LinkKind } from '../../../common/office/mail.ts'
import { seal, unseal } from '../../../platform/secrets/seal.ts'
import type { Role } from '../sessions.ts'

export type Link = {
  readonly role: Role
  readonly accountId: number
  readonly stamp: string
  readonly expiresAtMs: number
}

/** From the moment when the mail is sent. */
export const linkLastsMs: Readonly<Record<LinkKind, number>> = {
  confirm: 24 * 3_600_000,
  reset: 3_600_000,
}

/** In the shop and at the desk. `#token=…` follows, which browsers send to no server and no proxy. */
export const linkPaths: Readonly<Record<LinkKind, string>> = {
  confirm: '/account/confirm',
  reset: '/account/reset',
}

export function linkToken(kind: LinkKind, link: Link, clusterSecret: string): string {
  const { role, accountId, stamp, expiresAtMs } = link
  return seal(JSON.stringify([kind, role, accountId, stamp, expiresAtMs]), 'link', clusterSecret)
}

/** Undefined unless this marketplace has made the token, for this kind of link and this role. */
export function linkIn(
  token: string,
  wanted: { readonly kind: LinkKind; readonly role: Role },
  clusterSecret: string,
): Link | undefined {
  const opened = unseal(token, 'link', clusterSecret)
  if (opened === undefined) return undefined
  const [kind, role, accountId, stamp, expiresAtMs] = JSON.parse(opened)
  const isMeant = kind === wanted.kind && role === wanted.role
  return isMeant ? { role, accountId, stamp, expiresAtMs } : undefined
}
