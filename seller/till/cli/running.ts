/** The commands that connect a till, show and switch its network, and serve its page. */
import { once } from 'node:events'
import { type Command, InvalidArgumentError } from 'commander'
import { type HostPort, parseHostPort } from '../../../common/host-port.ts'
import { counted } from '../../../common/plural.ts'
import { readSecret } from '../../../platform/terminal/secrets.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import { examples, serverOptions } from '../../../roles/cli/program.ts'
import { connectTill } from '../connect.ts'
import { type Context, catchUp, sayTasks, statusNow } from './context.ts'

/** For commands whose purpose is to reach the marketplace. */
const PATIENCE_MS = 20_000

export function addRunningCommands(program: Command, context: () => Context): void {
  program.commandsGroup('The till:')
  addConnect(program, context)
  program
    .command('status')
    .description('report all sales, and show whether the till is online')
    .action(() => printStatus(context()))
  program
    .command('offline')
    .description('work without the network until "online"; the store gets no orders meanwhile')
    .action(async () => {
      context().open().till.switchNetwork({ isOn: false })
      await printStatus(context())
    })
  program
    .command('online')
    .description('use the network again, and report all sales')
    .action(async () => {
      context().open().till.switchNetwork({ isOn: true })
      await printStatus(context())
    })
  addPage(program, context)
}

async function printStatus(context: Context): Promise<void> {
  const { salesToReport: before } = statusNow(context)
  const isReached = await catchUp(context, PATIENCE_MS)
  const status = statusNow(context)
  const { storeId, name, text, offers, isNetworkOff } = status
  const sentences = [
    `Store ${storeId}, ${oneLine(name)}: ${text}.`,
    ...(isReached && before > 0 ? [`Reported ${counted(before, 'sale')}.`] : []),
    ...(offers > 0 ? [`${counted(offers, 'offer')} to answer: ${context.typed('orders')}`] : []),
  ]
  printResult(context, status, sentences.join(' '))
  const { problem } = context.open().link
  if (isNetworkOff) say(`To use the network again: ${context.typed('online')}`)
  else if (problem !== undefined) say(`${problem}.`)
  sayTasks(context)
}

function addConnect(program: Command, context: () => Context): void {
  serverOptions()
    .reduce((command, option) => command.addOption(option), program.command('connect'))
    .description('connect this till to its store, with the key that the seller was shown')
    .option('--key-file <file>', 'read the key from a file; - is standard input')
    .addHelpText('after', examples('connect', 'connect --server https://desk.example'))
    .action(async ({ keyFile: file, ...flags }) => {
      const { storeId, folder, locate } = context()
      const servers = locate(flags)
      const key = (await readSecret(`Key of store ${storeId}`, { file, flag: '--key-file' })).trim()
      if (!/^[\w-]{43}$/.test(key)) throw new UsageError('A key has 43 letters, digits, - and _.')
      const aside = await connectTill(folder, { ...servers, storeId, key })
      if (aside !== undefined) say(`This was the till of another store. Its sales are in ${aside}.`)
      say(`The till keeps its sales in ${folder}.`)
      await printStatus(context())
    })
}

function addressFrom(text: string): HostPort {
  const address = parseHostPort(/^\d+$/.test(text) ? `127.0.0.1:${text}` : text)
  if (address === undefined) throw new InvalidArgumentError('Expected a port, or host:port.')
  return address
}

function addPage(program: Command, context: () => Context): void {
  program
    .command('page')
    .description('serve the page for a touch screen, until Ctrl-C')
    .option('--listen <address>', 'a port, or host:port (default: 7003 for store 3)', addressFrom)
    .addHelpText('after', examples('page', 'page --listen 192.168.1.20:7003'))
    .action(
      async ({ listen = { host: '127.0.0.1', port: 7_000 + (context().storeId % 1_000) } }) => {
        const opened = context().open()
        const { serveTillPage } = await import('../page-server.ts')
        const page = await serveTillPage(opened, listen).catch((error) => {
          throw new UsageError(`${error.message}. Choose another address with --listen.`)
        })
        if (!context().inPrompt) void opened.link.keepInTouch((error) => say(String(error)))
        say(
          'Open this address. The page works, also without a network, until you press Ctrl-C here.',
        )
        printResult(context(), { url: page.url }, page.url)
        for (const { text } of opened.warnings()) say(`Warning: ${text}`)
        const stopped = new AbortController()
        const signals = ['SIGINT', 'SIGTERM'].map((name) => once(process, name, stopped))
        await Promise.any(signals)
        stopped.abort()
        await page.close()
      },
    )
}
