/** The exit codes of ./agora seller and ./agora buyer. Scripts rely on these numbers. */
export const exitCodes = {
  ok: 0,
  error: 1,
  usage: 2,
  notLoggedIn: 3,
  notFound: 4,
  conflict: 5,
  declined: 6,
  unavailable: 7,
} as const

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes]

export const exitCodesHelp = `Exit codes:
  0 ok   1 error   2 usage   3 not logged in   4 not found
  5 conflict: sold out, changed by somebody else, or not allowed in this state
  6 payment declined, or purchase refused
  7 unavailable or too many attempts: try again later`

/** The exit code for an HTTP status; undefined: no server answered. */
export function exitCodeOfStatus(status: number | undefined): ExitCode {
  switch (status) {
    case undefined:
    case 502:
    case 503:
    case 504:
    // The command is valid, and may succeed later.
    case 429:
      return exitCodes.unavailable
    case 400:
    case 413:
    case 415:
    case 422:
      return exitCodes.usage
    case 401:
      return exitCodes.notLoggedIn
    case 404:
      return exitCodes.notFound
    case 402:
      return exitCodes.declined
    // 403 is a conflict, too: a vote without a purchase.
    case 403:
    case 409:
    case 410:
    case 412:
      return exitCodes.conflict
    default:
      return exitCodes.error
  }
}
