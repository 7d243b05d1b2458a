/** Which marketplace this group belongs to, and how far it has come. */
import { bind, getBinding } from '../replication/parts/calls.ts'
import { command, query } from './declare.ts'
import { entryCounter } from './ledger/book.ts'
import { idCounters } from './numbers.ts'

/** Whatever moves money books an entry, and most changes of an order write an email. */
export const progressCounters: readonly string[] = [...idCounters, entryCounter, 'mail']

export const bindingCalls = {
  getBinding: query({ ...getBinding(progressCounters), route: 'chosen' }),
  bind: command('bind', { ...bind(progressCounters), route: 'chosen' }),
}
