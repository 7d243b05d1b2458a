/** Says what to write in DATABASE_URL when a server and the URL do not fit each other. */
import { messageOf } from '../../../common/errors.ts'
import { codeOf, UnusableDatabase } from '../errors.ts'
import { howToEncode } from '../url.ts'
import type { Host } from './parameters.ts'

/** For the code of an error, followed by its message. The first one that matches counts. */
const advices: readonly (readonly [RegExp, string])[] = [
  [
    /^(\w*SELF_SIGNED\w*|UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)\w*|CERT_(UNTRUSTED|SIGNATURE_FAILURE)) /,
    "The server's certificate is not trusted. In DATABASE_URL, write " +
      'sslmode=verify-full&sslrootcert=FILE, with the certificate of its authority in that file. ' +
      'To encrypt without knowing who answers, as psql does with sslmode=require, write ' +
      'sslmode=no-verify',
  ],
  [
    /^ERR_TLS_CERT_ALTNAME_INVALID /,
    'In DATABASE_URL, name the host as its certificate does; hostaddr=IP can say where it is. ' +
      'To check only the authority, write uselibpqcompat=true&sslmode=verify-ca&sslrootcert=FILE',
  ],
  [/^CERT_\w+ |CRL/, "Renew the server's certificate, or the file of sslcrl"],
  [
    /does not support SSL/,
    'Switch TLS on in the server. If the network is private, you can write sslmode=disable in ' +
      'DATABASE_URL instead',
  ],
  [
    /^(28000|08P01|XX000) .*(no encryption|SSL off|insecure|(SSL|TLS).* required)/,
    'If the server demands TLS, write sslmode=verify-full in DATABASE_URL',
  ],
  [/^28000 .*client certificate/, 'Write sslcert=FILE&sslkey=FILE in DATABASE_URL'],
  [
    /^28P01 |^08P01 .*authentication failed/,
    `Check the user and password of DATABASE_URL. Percent-encode the password: ${howToEncode}`,
  ],
  [/client password must be/, 'The server wants a password. Write it in DATABASE_URL'],
  [/^(42704|22023) .*parameter/, 'Correct options in DATABASE_URL, or PGOPTIONS'],
  [/^28000 /, "Correct DATABASE_URL, or the server's pg_hba.conf"],
  [
    /unsupported startup parameter/,
    'This is a connection pooler, such as PgBouncer. Remove options from DATABASE_URL, and ' +
      'PGOPTIONS from the environment',
  ],
]

/** An UnusableDatabase if waiting will not help. Otherwise `error`. */
export function withAdvice(error: unknown, { name, address }: Host): unknown {
  if (error instanceof UnusableDatabase || !(error instanceof Error)) return error
  const text = `${codeOf(error)} ${error.message}`
  const advice = advices.find(([pattern]) => pattern.test(text))?.[1]
  const isGuess = name === '' && address === undefined
  const hint = isGuess ? `. ${aboutNoHost}` : ''
  if (advice !== undefined) {
    return new UnusableDatabase(`${messageOf(error)}. ${advice}${hint}`, { cause: error })
  }
  if (codeOf(error) !== 'ECONNREFUSED' || !isGuess) return error
  return new Error(`connect ECONNREFUSED${hint}`, { cause: error })
}

const aboutNoHost =
  'DATABASE_URL names no host, which means localhost. For a Unix socket, write ' +
  'host=/var/run/postgresql'
