/** Reports errors: a message for people, an exit code for scripts. */
import { CommanderError } from 'commander'
import { NewerData } from '../../common/newer-data.ts'
import { type ExitCode, exitCodeOfStatus, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { NoTerminalError } from '../../platform/terminal/secrets.ts'
import { styled } from '../../platform/terminal/style.ts'
import { RefusedFile } from '../../platform/text-file.ts'
import { ApiProblem } from '../api/api-problem.ts'
import { asTyped, type TypedContext } from './context.ts'
import { printResult, say } from './output.ts'

/** The command line is wrong. The message says what is expected. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** Somebody pressed Ctrl-C while a command was running at the prompt. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
}

/** A refund has failed, and the command has printed its result. That stays its only JSON. */
export class FailedRefund extends ApiProblem {
  constructor(detail: string) {
    super(409, { code: 'NOT_REFUNDABLE', detail })
  }
}

/** Adds `advice` if no server has said yes or no. Repeating the command would be a new request. */
export function ifInDoubt(error: unknown, advice: string): unknown {
  if (!(error instanceof ApiProblem) || error.status < 500) return error
  const detail = `${error.detail.replace(/\.$/, '')}. ${advice}`
  return new ApiProblem(error.status, { ...error.body, detail }, error.retryAfterSeconds)
}

type ReportContext = TypedContext & { readonly json: boolean }

/** Prints the error and returns the exit code. Rethrows unexpected errors. */
export function reportFailure(error: unknown, context: ReportContext): ExitCode {
  if (error instanceof CommanderError) return commanderExit(error)
  if (error instanceof ApiProblem) return reportProblem(error, context)
  if (error instanceof Interrupted) {
    say('Interrupted. The request may still take effect.')
    return exitCodes.error
  }
  if (
    error instanceof NoTerminalError ||
    error instanceof RefusedFile ||
    error instanceof NewerData ||
    error instanceof UsageError
  ) {
    if (context.json) printResult(context, { code: 'USAGE', detail: error.message }, '')
    say(error.message)
    return exitCodes.usage
  }
  if (isSystemError(error)) {
    say(`${error.path ?? 'The file'}: ${reasons[error.code] ?? error.message}`)
    return error.code === 'ENOENT' ? exitCodes.usage : exitCodes.error
  }
  // Ctrl-C at a question of a command.
  if (error instanceof Error && error.name === 'ExitPromptError') return exitCodes.error
  throw error
}

function reportProblem(problem: ApiProblem, context: ReportContext): ExitCode {
  if (context.json && !(problem instanceof FailedRefund)) printResult(context, problem.body, '')
  say(`${styled('stderr', 'red', problem.code)}: ${problem.detail}`)
  for (const { path, message } of problem.errors) {
    // The detail often contains the message already.
    if (!problem.detail.includes(message)) say(`  ${path}: ${message}`)
  }
  const hint = hintFor(problem, context)
  if (hint !== undefined) say(hint)
  return problem.code === 'PARTNER_UNAVAILABLE'
    ? exitCodes.unavailable
    : exitCodeOfStatus(problem.status)
}

/** What to do next, in terms of commands, which the servers do not know. */
export function hintFor(
  { code, body, retryAfterSeconds }: ApiProblem,
  context: TypedContext,
): string | undefined {
  const typed = (words: string): string => asTyped(context, words)
  if (context.role.startsWith('till')) return hintAtTill(code, context)
  switch (code) {
    case 'UNAUTHENTICATED':
    case 'SESSION_EXPIRED':
      return `Log in: ${typed('login NAME')}   Create an account: ${typed('create-account NAME')}`
    case 'BAD_CREDENTIALS':
      return `No account yet? ${typed('create-account NAME')}`
    case 'USERNAME_TAKEN':
      return `Is this your account? Log in: ${typed('login NAME')}`
    case 'ACCOUNT_RESTRICTED':
      return `See your account: ${typed('whoami')}`
    case 'LINK_INVALID':
      return 'Ask for a new email, and use the link in the latest one.'
    case 'CARD_DIGITS_REQUIRED':
      return `Give them: ${typed('reset-password --card-last4 DIGITS')}`
    case 'PAGE_NOT_FOUND':
      return `The pages of this marketplace: ${typed('about')}`
    case 'RATE_LIMITED':
    case 'OVERLOADED':
      return retryAfterSeconds === undefined ? undefined : `Try again in ${retryAfterSeconds} s.`
    case 'CART_EMPTY':
      return `Search: ${typed('search')}   Add an item to the cart: ${typed('add ITEM')}`
    case 'CART_CHANGED':
      return `See it as it is now: ${typed('cart')}   Then repeat your command.`
    case 'OUT_OF_STOCK':
      return `See what is left: ${typed('cart')}`
    case 'PARTNER_UNAVAILABLE':
      return `Nothing was charged. Try again later, or take the item out: ${typed('remove ITEM')}`
    case 'PRICE_CHANGED':
      return `See what has changed: ${typed('cart')}   Accept it: ${typed('accept-prices')}`
    case 'PAYMENT_DECLINED':
      return `Your cart has not changed. Try another card: ${typed('buy')}`
    case 'PURCHASE_REFUSED':
      return 'You were not charged, and your cart has not changed.'
    case 'SALE_NOT_FOUND':
      return `The numbers of your sales: ${typed('sales')}`
    case 'STORE_NOT_FOUND':
      return context.role === 'buyer'
        ? `Where you can collect: ${typed('shipping')}`
        : `The numbers of your stores: ${typed('stores')}`
    case 'UNDELIVERABLE':
      return `See where they deliver: ${typed('shipping')}   Then: ${typed('deliver')}   Or: ${typed('remove ITEM')}`
    case 'ORDER_NOT_FOUND':
      return context.role === 'portal' ? undefined : `Your orders: ${typed('orders --all')}`
    case 'ORDER_NOT_OPEN':
    case 'NOT_RETURNABLE':
      return `See where its units are: ${typed('orders show ORDER')}`
    case 'ADDRESS_NOT_FOUND':
      return `Your addresses: ${typed('addresses')}`
    case 'ADDRESS_IN_USE':
      return `What is on its way: ${typed('orders --open')}`
    case 'STILL_IN_STORES':
      return `See where: ${typed('stores stock')}   Then: ${typed('stores set STORE ITEM --own 0 --online 0')}`
    case 'CURSOR_EXPIRED':
      return `Begin again: ${typed('watch')}`
    case 'NOT_IN_CART':
      return `See your cart: ${typed('cart')}`
    case 'ALREADY_BOUGHT':
    case 'PURCHASE_IN_PROGRESS':
    case 'DEADLINE_EXCEEDED': {
      if (body.purchaseId === undefined) return undefined
      const again = body.itemIds ? `   Buy it a second time: ${typed('buy --again')}` : ''
      return `See its state: ${typed(`purchase ${body.purchaseId}`)}${again}`
    }
    case 'ROUTE_NOT_FOUND':
      return `Is this a server for ${context.role}s? Sellers and buyers have different ones.`
    case 'UNAVAILABLE':
      if (body.outage === true) {
        return context.server === undefined ? 'See which ones: ./agora status' : undefined
      }
      return context.server === undefined
        ? 'Check the cluster: ./agora status   Start it: npm start'
        : 'Is the address right? If its certificate has an authority of its own: --ca FILE'
    default:
      return undefined
  }
}

function hintAtTill(code: string, context: TypedContext): string | undefined {
  const typed = (words: string): string => asTyped(context, words)
  const hints: Readonly<Record<string, string>> = {
    OUT_OF_STOCK: 'Nothing was sold. If the units are really there, add --anyway.',
    ITEM_NOT_FOUND: `Its items: ${typed('stock')}`,
    SALE_NOT_FOUND: `Its receipts: ${typed('receipts')}`,
    ORDER_NOT_FOUND: `Its orders: ${typed('orders')}`,
    UNAUTHENTICATED: `For a new key: ./agora seller stores key ${context.role.split(' ')[1]}`,
    ROUTE_NOT_FOUND: 'Is this a server for sellers? Buyers have different ones.',
  }
  return hints[code]
}

type SystemError = Error & {
  readonly code: string
  readonly syscall: string
  readonly path?: string
}

/** An error with a file that the user named, or with our own files. */
function isSystemError(error: unknown): error is SystemError {
  return error instanceof Error && 'syscall' in error && 'code' in error
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'this file does not exist.',
  EACCES: 'you do not have permission to use this file.',
  EISDIR: 'this is a directory.',
  EROFS: 'this file system is read-only.',
  ENOSPC: 'the disk is full.',
}

/** Commander has printed the message already. */
function commanderExit({ exitCode }: CommanderError): ExitCode {
  return exitCode === 0 ? exitCodes.ok : exitCodes.usage
}
