/**
 * Fields that several commands and queries share. Values that are never valid are refused here,
 * before the command is ordered. What depends on the state is decided when it is applied.
 */
import { z } from 'zod'
import { type ItemId, type PurchaseId, parseItemId, parsePurchaseId } from '../common/ids.ts'
import { itemLimits } from '../common/listings.ts'
import { isAmount, isCurrency, QUANTITY_MAX } from '../common/money.ts'
import { isEmail } from '../common/office/mail.ts'
import {
  codePointLength,
  isPlainText,
  NAME_LENGTH_MAX,
  nfc,
  textProblem,
  usernameProblem,
} from '../common/unicode.ts'
import { integer, unlessEmpty } from '../replication/replica/requests.ts'
import type { Role } from './accounts/tables.ts'

/** Different items in a cart, and so in a purchase. */
export const CART_LINES_MAX = 100

/** Enumerations are upper case in messages and lower case in the state. */
export const role = z
  .enum(['SELLER', 'BUYER'], { error: 'must be SELLER or BUYER' })
  .transform((wire): Role => (wire === 'SELLER' ? 'seller' : 'buyer'))

/** Text that can be stored. */
export function text(lengthMin: number, lengthMax: number) {
  return z
    .string()
    .refine((value) => isPlainText(value) && value === nfc(value), {
      error: 'must be plain text in Unicode normalisation form C',
      abort: true,
    })
    .refine((value) => inRange(codePointLength(value), lengthMin, lengthMax), {
      error: `must be ${lengthMin} to ${lengthMax} characters`,
    })
}

function inRange(value: number, min: number, max: number): boolean {
  return value >= min && value <= max
}

/** Text that people have just given. */
function givenText(problemOf: (value: string) => string | undefined) {
  return z
    .string()
    .refine((value) => value === nfc(value), { error: 'must be in form C', abort: true })
    .refine((value) => problemOf(value) === undefined, {
      error: ({ input }) => problemOf(String(input)),
    })
}

export const username = givenText(usernameProblem)
// Case folding can make a name longer: one ligature becomes up to 18 letters.
export const usernameKey = text(1, 18 * NAME_LENGTH_MAX)
export const displayName = givenText((value) => textProblem(value, 0, NAME_LENGTH_MAX))
/**
 * Whatever the products group has sold, also under an old name that would be refused today.
 * Otherwise its purchase could never end.
 */
export const itemName = text(1, itemLimits.itemNameMax)
export const message = text(0, 500)
/** A client's User-Agent; empty when it sends none. */
export const program = text(0, 200)

const visibleAscii = /^[\x21-\x7e]*$/

export function ascii(lengthMin: number, lengthMax: number) {
  return z
    .string()
    .refine((value) => visibleAscii.test(value) && inRange(value.length, lengthMin, lengthMax), {
      error: `must be ${lengthMin} to ${lengthMax} visible ASCII characters`,
    })
}

/**
 * An IP address as text; empty when it is not known. Attempts without an address are not counted.
 */
export const clientAddress = ascii(0, 64)
export const windowSeconds = integer(1, 86_400)
export const attemptLimit = integer(0, 1_000_000)

/** argon2id, encoded. */
export const passwordHash = ascii(1, 512)

export const accountId = integer(1, Number.MAX_SAFE_INTEGER)

/** The SHA-256 of a session's token. The state has it in hexadecimal. */
export const tokenHash = z
  .custom<Uint8Array>((value) => value instanceof Uint8Array && value.length === 32, {
    error: 'must be a SHA-256, 32 bytes',
  })
  .transform((bytes) => Buffer.from(bytes).toString('hex'))

/** How a call names the session that it acts for. */
export const ownSession = z.object({ role, tokenHash })

/**
 * For what needs the password, too. `checkedHash`: what it was checked against. Empty if the request
 * was answered before.
 */
export const provenSession = ownSession.extend({ checkedHash: ascii(0, 512) })

export const accountKey = z.object({ role, id: accountId })

export const email = z.string().refine(isEmail, { error: 'must be an email address' })

/** A client's address, and how many attempts it has in a window. 0: any number. */
export const clientLimit = z.object({ address: clientAddress, limit: attemptLimit, windowSeconds })

const serialCursor = z
  .string()
  .regex(/^(|[1-9]\d{0,14})$/, { error: 'must be empty or a cursor from an earlier page' })

/** The last serial of the page before, in a list that has the newest first. Empty: the first page. */
export const beforeSerial = serialCursor.transform(
  (last) => Number(last) || Number.MAX_SAFE_INTEGER,
)
/** The same, with the oldest first. */
export const afterSerial = serialCursor.transform(Number)

export const itemId = z
  .string()
  .refine((value) => parseItemId(value) !== undefined, {
    error: 'must be an item id, as in 3-1042',
  })
  .transform((value) => value as ItemId)

export const purchaseId = z
  .string()
  .refine((value) => parsePurchaseId(value) !== undefined, { error: 'must be a purchase id' })
  .transform((value) => value as PurchaseId)

export const quantity = integer(1, QUANTITY_MAX)

export const money = z.object({
  amount: z.number().refine(isAmount, { error: 'must be an integer from 1 to 10^12' }),
  currency: z.string().refine(isCurrency, { error: 'must be a code such as USD' }),
})

/** Missing in commands of older versions, and when the caller accepts any cart. */
export const cartVersion = z
  .string()
  .regex(/^([A-Za-z0-9_-]{16})?$/, { error: 'must be the version of a cart' })
  .transform((version) => (version === '' ? undefined : version))
  .optional()

/** How often an item had been renamed when the buyer saw it. */
export const renames = unlessEmpty(integer(1, Number.MAX_SAFE_INTEGER))

/** Tells cards apart, but does not reveal their numbers. */
export const cardTag = ascii(1, 16)
export const webAddress = ascii(1, 4_096)

/** Up to a week, which is the longest review. */
export const claimSeconds = integer(1, 7 * 86_400)
/** Shows people which process holds a claim: `buyer-0/recovery`. */
export const processName = ascii(1, 128)
