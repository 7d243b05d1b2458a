/** The sender's calls for the mails that are due in this group. */
import { listMails, settleMails } from '../replication/mail/calls.ts'
import { command, query } from './declare.ts'

export const mailCalls = {
  listMails: query({ ...listMails, route: 'chosen' }),
  settleMails: command('settleMails', { ...settleMails, route: 'chosen' }),
}
