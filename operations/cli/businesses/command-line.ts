/** The commands and flags of `./agora businesses`. */
import { type Command, InvalidArgumentError } from 'commander'
import { businessPattern, businessRule } from '../../../common/businesses.ts'
import { addOfficeCommand, runConnected } from '../flags.ts'

const clients = () => import('./clients.ts')

function parseName(text: string): string {
  if (businessPattern.test(text)) return text
  throw new InvalidArgumentError(`Expected ${businessRule}.`)
}

export function addBusinessCommands(program: Command): void {
  const parent = program
    .command('businesses')
    .description("say to which business the portals' clients and orders belong")
  addOfficeCommand(parent, 'clients', 'list the clients that all businesses share')
    .argument('[business]', 'list those of this business instead', parseName)
    .action((business: string | undefined, flags) =>
      runConnected(flags, async (connection) => (await clients()).list(connection, business)),
    )
  addOfficeCommand(parent, 'assign', 'give shared clients and their orders to one business')
    .argument('<business>', 'the name of its key in PORTAL_KEYS', parseName)
    .argument('[clients...]', 'their ids')
    .option('--all', 'all clients')
    .option('--from <business>', 'take them from this business instead', parseName)
    .action((to: string, ids: string[], flags) =>
      runConnected(flags, async (connection) =>
        (await clients()).assign(connection, { to, ids }, flags),
      ),
    )
}
