/** The words of the operator's mail, and of the test mail. */
import { type Block, isolated, oneLine, says } from '../../../integrations/mail/letters/content.ts'
import {
  asHtml,
  asText,
  type Page,
  USUAL_COLOUR,
} from '../../../integrations/mail/letters/layout.ts'
import type { Letter } from '../../../integrations/mail/sender/ports.ts'
import type { Digest } from './decide.ts'
import { type Kind, type Notice, topics } from './notice.ts'

/** Whom a mail is for, and whose it is. */
export type Letterhead = {
  readonly to: string
  /** The marketplace's name and colour. */
  readonly name: string
  readonly colour?: string | undefined
  /** Undefined: other machines cannot open the office. */
  readonly officeUrl: string | undefined
}

const NAMED_MAX = 10
const KINDS_IN_SUBJECT = 3

export function digestLetter({ fresh, earlier }: Digest, head: Letterhead): Letter {
  const [news, older] = [byKind(fresh), byKind(earlier)]
  const counts = news.map(([kind, { length }]) => counted(kind, length))
  const more = counts.length > KINDS_IN_SUBJECT ? ' and more' : ''
  const stillOpen: Block = {
    kind: 'rows',
    title: 'Still open from earlier emails',
    rows: older.map(([kind, { length }]) => ({
      label: counted(kind, length),
      value: `./agora ${topics[kind].command}`,
    })),
  }
  return letterOf(head, {
    subject: counts.slice(0, KINDS_IN_SUBJECT).join(', ') + more,
    heading: 'Something new needs you',
    blocks: [...news.flatMap(blocksOf), ...(older.length > 0 ? [stillOpen] : [])],
  })
}

export function testLetter(head: Letterhead): Letter {
  return letterOf(head, {
    subject: 'a test',
    heading: 'Email to the operator works',
    blocks: [says('You will hear at this address when something new waits for you or is wrong.')],
  })
}

/** In the order of the topics. */
function byKind(notices: readonly Notice[]): [Kind, Notice[]][] {
  const order = Object.keys(topics)
  return [...Map.groupBy(notices, ({ kind }) => kind)].sort(
    ([a], [b]) => order.indexOf(a) - order.indexOf(b),
  )
}

const counted = (kind: Kind, count: number): string =>
  `${count} ${topics[kind].nouns[count === 1 ? 0 : 1]}`

function blocksOf([kind, notices]: [Kind, Notice[]]): Block[] {
  const { title, command, page } = topics[kind]
  const rows = notices.slice(0, NAMED_MAX).map(({ text }) => ({ label: text }))
  if (notices.length > NAMED_MAX) rows.push({ label: `and ${notices.length - NAMED_MAX} more` })
  const how = page === undefined ? 'Run' : `Open ${page} in the office, or run`
  const advice = [notices[0]?.summary ?? [], `${how}: ./agora ${command}`].flat().join(' ')
  return [{ kind: 'rows', title, rows }, says(advice)]
}

function letterOf(
  { to, name, colour = USUAL_COLOUR, officeUrl }: Letterhead,
  content: Pick<Page, 'subject' | 'heading' | 'blocks'>,
): Letter {
  const market = isolated(name)
  const subject = oneLine(`${market}: ${content.subject}`)
  const page: Page = {
    ...content,
    subject,
    market,
    colour,
    link: officeUrl === undefined ? undefined : { label: 'Open the office', url: officeUrl },
    footer: 'You get this email because OPERATOR_EMAIL is this address. At most one comes an hour.',
  }
  return { to, fromName: market, subject, text: asText(page), html: asHtml(page) }
}
