/** Which marketplace this group belongs to, and how far it has come. */
import { bind, getBinding } from '../replication/parts/calls.ts'
import { command, query } from './declare.ts'

/** A server draws none of these without a products group, which would notice an older copy. */
export const progressCounters: readonly string[] = ['seller', 'buyer', 'purchase', 'refund']

export const bindingCalls = {
  getBinding: query(getBinding(progressCounters)),
  bind: command('bind', bind(progressCounters)),
}
