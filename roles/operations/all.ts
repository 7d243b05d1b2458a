/** The files with the operations for accounts and sessions that both roles have. */
import * as accounts from './accounts.ts'
import * as deletion from './deletion.ts'
import * as email from './email.ts'
import * as links from './links.ts'
import * as sessions from './sessions.ts'

export const accountFiles = [accounts, sessions, email, links, deletion] as const
