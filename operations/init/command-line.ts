/** The flags of `./agora init`. */
import { type Command, Option } from 'commander'
import { parseCount } from '../cluster/flags.ts'
import { defaultShape } from '../cluster/plan.ts'
import { questions } from './questions.ts'

export function addInitCommand(program: Command): void {
  const command = program
    .command('init')
    .description('set up a public marketplace: write .env, a systemd unit and a Caddyfile')
  for (const { flag, help, environment } of Object.values(questions)) {
    const option = new Option(flag, help)
    command.addOption(environment === undefined ? option : option.env(environment))
  }
  command
    .option('--local-authority', "take certificates from Caddy's own authority, as for a trial")
    .option('--shared-store', 'the bucket or folder may have backups of another marketplace')
    .option('--base-port <port>', 'first port of the processes', parseCount, defaultShape.basePort)
  const others = command.options.filter(({ envVar }) => envVar === undefined)
  command
    .addOption(
      new Option(
        '--from-env',
        'write only the unit and the Caddyfile, for the .env that you have',
      ).conflicts(others.map((option) => option.attributeName())),
    )
    .addHelpText('after', '\nAt a terminal, it asks for what is missing. It overwrites nothing.')
    .action(async (flags) => {
      const { init, initFromEnv } = await import('./init.ts')
      if (flags.fromEnv) initFromEnv()
      else await init(flags)
    })
}
