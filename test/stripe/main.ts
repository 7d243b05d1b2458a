/** `npm run stripe`: starts the stand-in, so that a person can try Agora with it. */
import { Command } from 'commander'
import { whole } from '../../lab/bench/command-line.ts'
import { messageOf } from '../../common/errors.ts'
import { write } from '../../platform/terminal/style.ts'
import { startStandIn } from './stand-in.ts'

const program = new Command('stripe')
  .description('Runs a stand-in for Stripe on this machine. It forgets all when it ends.')
  .option('--port <n>', 'of its API and its payment page', whole, 4242)
  .option('--webhook-url <url>', 'such as http://127.0.0.1:5020/webhooks/stripe (default: none)')
  .parse()

const { url, variables, live } = await startStandIn(program.opts()).catch((error: unknown) =>
  program.error(`The stand-in cannot start: ${messageOf(error)}`),
)
const settings = Object.entries(variables).map(([name, value]) => `${name}=${value}`)
write(
  'stdout',
  `The stand-in for Stripe is at ${url}. Ctrl-C ends it. In another terminal:

  export ${settings.join(' \\\n    ')}
  ./agora up --seed

To try going live, use STRIPE_SECRET_KEY=${live.variables.STRIPE_SECRET_KEY} later. No money moves.
`,
)
