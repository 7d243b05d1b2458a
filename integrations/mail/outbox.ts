/**
 * The mails in the outbox, which no mail server has taken. They are sealed, because they have
 * addresses and links that the customers group must not read.
 */
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import type { CustomersClient } from '../../db-customers/api.ts'
import { seal, unseal } from '../../platform/secrets/seal.ts'

type Mail = Awaited<ReturnType<CustomersClient['listMails']>>['mails'][number]

/** A cause as the groups list it. */
export type KeptCause = Omit<Mail, keyof Delivery>

/** What a due mail has besides its cause. */
type Delivery = Pick<
  Mail,
  'id' | 'role' | 'accountId' | 'causedAtMs' | 'attempts' | 'dueAtMs' | 'problem'
>

/** It names what it leaves out, so a new field of a cause is kept without a change here. */
export function causeOf(mail: Mail): KeptCause {
  const { id, role, accountId, causedAtMs, attempts, dueAtMs, problem, ...cause } = mail
  return cause
}

export type KeptMail = {
  readonly to: string
  readonly subject: string
  readonly text: string
  /** A whole document, with inline styles and no remote content. */
  readonly html: string
  /** Of the postal address that belongs into its words. The buyer may erase that. */
  readonly addressId?: string | undefined
  /** Why it was given up. */
  readonly problem?: string
  /** Of a mail that was given up, so that it can be written again. */
  readonly cause?: KeptCause
}

const quickly = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } }

/** Compressed, so that a purchase of 100 lines fits into a command. */
export function sealKeptMail(mail: KeptMail, clusterSecret: string): string {
  const packed = brotliCompressSync(JSON.stringify(mail), quickly)
  return seal(packed.toString('base64'), 'outbox', clusterSecret)
}

/** Undefined unless it was sealed with this secret. */
export function openKeptMail(sealed: string, clusterSecret: string): KeptMail | undefined {
  const packed = unseal(sealed, 'outbox', clusterSecret)
  if (packed === undefined) return undefined
  return JSON.parse(brotliDecompressSync(Buffer.from(packed, 'base64')).toString())
}
