/**
 * Says whose fault it is when a mail server refuses a mail. The reply code does not tell: Gmail and
 * Amazon SES answer 55x for a full quota or an unverified sender, too. So this reads the enhanced
 * status code (RFC 3463), and then the words of all lines.
 */
import type { Delivery } from './sender/ports.ts'

export type Refusal = {
  /** The one that was refused, after MAIL FROM was accepted. */
  readonly command: 'RCPT TO' | 'DATA'
  readonly code: number
  /** With the code, and maybe several lines. */
  readonly response: string
  readonly to: string
}

/** A bad sender's address or system, and Gmail's sending limit. */
const statusOfSender = /^[45]\.(1\.[78]|4\.5)$/
const wordsOfSender =
  /sender|from address|not verified|send ?as|throttl|submission|(send|sending|daily|hourly|relay|rate|message) (\w+ )?(quota|limit)/i

/** No such mailbox or domain, a malformed or former address, or a domain without mail. */
const statusOfAddress = /^5\.1\.([12346]|10)$/
/** Disabled or full. After DATA, Exchange says that of the sender's own mailbox. */
const statusOfMailbox = /^5\.2\.[12]$/
const wordsOfRecipient =
  /(unknown|invalid|no such) (user|mailbox|recipient)|(user|mailbox|recipient|address) (is )?(unknown|unavailable|not found|does not exist|disabled|inactive|full)|unrouteable address|invalid DNS MX/i

/** Exchange Online, for an address that is not in its directory. */
const notInDirectory = /5\.4\.1 .*recipient address rejected/i

/** Many servers wait for RCPT TO before they say that they do not serve this client. */
const wordsOfClient = /relay(ing)? (access )?(denied|not permitted)|unable to relay|client host/i

/** Some servers report a failure that will pass with a code that says it is permanent. */
const wordsOfPassing = /\b(again|retry|resend)\b[^.]{0,30}\blater\b|temporar(y|ily)/i
const wordsOfLasting = /permanent|(not|n't) (a )?(temporar|try|retry|resend)/i

/** RFC 5321's text for 550. GMX, WEB.DE and IONOS begin with it whatever the cause is. */
const stockLine = /^requested (mail )?action not taken: mailbox unavailable\.?$/i
/** The same providers end with this line, which has nothing but a link. */
const linkLine = /^for explanation visit$/i

type Reply = {
  /** The enhanced status code of the first line that has one, or empty. */
  readonly status: string
  /** The words of the first line. */
  readonly opening: string
  /** The words of all lines that tell the cause, as one text, because sentences span lines. */
  readonly words: string
}

/** nodemailer joins the lines of a reply with `\n`, and leaves the codes at the start of each. */
function replyOf(response: string): Reply {
  const lines = response.split('\n').map((line) => {
    const [codes = '', status = ''] = /^\d+[ -]*(?:#?(\d\.\d+\.\d+)\b)?/.exec(line) ?? []
    // Addresses and links may contain any word, so they are left out.
    const tokens = line.slice(codes.length).split(/\s+/)
    return { status, words: tokens.filter((one) => one !== '' && !/@|:\/\//.test(one)).join(' ') }
  })
  const texts = lines.map(({ words }) => words).filter((one) => one !== '' && !linkLine.test(one))
  const [opening = '', ...further] = texts
  return {
    status: lines.find(({ status }) => status !== '')?.status ?? '',
    opening,
    words: (stockLine.test(opening) && further.length > 0 ? further : texts).join(' '),
  }
}

export function verdictOn({ command, code, response, to }: Refusal): Delivery {
  const { status, opening, words } = replyOf(response)
  const says = `The mail server says: ${response}`
  const fails = `The mail server fails: ${response}`
  if (statusOfSender.test(status) || wordsOfSender.test(words)) {
    // Further lines may quote the recipient's server, which must not be able to hold up all mail.
    const [firstLine = ''] = response.split('\n')
    const namesRecipient = response.toLowerCase().includes(to.toLowerCase())
    const isCertain =
      statusOfSender.test(replyOf(firstLine).status) ||
      (wordsOfSender.test(opening) && !namesRecipient)
    return { kind: isCertain ? 'trouble' : 'doubtful', problem: fails }
  }
  const isPassing =
    status.startsWith('4') || (wordsOfPassing.test(words) && !wordsOfLasting.test(words))
  if (code >= 500 && statusOfAddress.test(status)) {
    return { kind: isPassing ? 'deferred' : 'refused', problem: says }
  }
  // 421: it is closing.
  if (code === 421 || wordsOfClient.test(words)) return { kind: 'doubtful', problem: fails }
  if (code < 500) return { kind: 'deferred', problem: says }
  if (command !== 'RCPT TO') return { kind: 'doubtful', problem: says }
  if (isPassing) return { kind: 'deferred', problem: says }
  const isOfRecipient =
    statusOfMailbox.test(status) ||
    wordsOfRecipient.test(words) ||
    notInDirectory.test(`${status} ${words}`)
  return { kind: isOfRecipient ? 'refused' : 'doubtful', problem: says }
}
