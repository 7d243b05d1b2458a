/** `./agora accounts look-alikes` and `accept-name`. */
import { printResult, type ShownColumn, shownTime } from '../../../roles/cli/output.ts'
import type { LookAlikeBody } from '../../../office/api/bodies.ts'
import { accountNamed, readAccount } from '../../../office/work/accounts.ts'
import { acceptName, listLookAlikes } from '../../../office/work/look-alikes.ts'
import { wordsColumn } from '../../../office/cli/columns.ts'
import type { Connection } from '../connection.ts'
import type { ListFlags } from '../flags.ts'
import { printList, readList } from '../../../office/cli/print.ts'
import { noteOf, type ReasonFlags } from './reason.ts'

function nameText({ account, namedAt, mixedScripts }: LookAlikeBody['shop']): string {
  const mixture = mixedScripts.length > 0 ? `, mixes ${mixedScripts.join(' and ')}` : ''
  return `${account.name} (since ${shownTime(namedAt)}${mixture})`
}

function likenessText({ marketplace, other }: LookAlikeBody): string {
  const ofShop = other && `${other.account.username}: ${nameText(other)}`
  return [marketplace && 'the marketplace', ofShop].filter(Boolean).join(', and ')
}

function firstText({ other, isOtherFirst }: LookAlikeBody): string {
  if (other === null) return ''
  return isOtherFirst ? other.account.username : 'not known'
}

const columns: readonly ShownColumn<LookAlikeBody>[] = [
  { title: 'seller', value: ({ shop }) => shop.account.username },
  wordsColumn('name', ({ shop }) => nameText(shop)),
  wordsColumn('looks like', likenessText),
  { title: 'first', value: firstText },
]

export async function list(connection: Connection, flags: ListFlags): Promise<void> {
  const found = await readList(flags, (page) => listLookAlikes(connection.call(), page))
  printList(connection, found, columns, 'No shop has a name that looks like another.')
}

export async function accept(
  connection: Connection,
  username: string,
  flags: ReasonFlags,
): Promise<void> {
  const key = await accountNamed(connection.call(), { role: 'seller', username })
  const { name } = await readAccount(connection.call(), key)
  const result = await acceptName(connection.call(), key.id, { name, ...noteOf(flags) })
  const text = result.wasListed
    ? `The name ${name} of the seller ${username} is accepted.`
    : `The seller ${username} is not on the list of \`./agora accounts look-alikes\`. Nothing is changed.`
  printResult(connection, result, text)
}
