/** The flags of `./agora init` and `./agora accept-data-dir`. */
import { type Command, Option } from 'commander'
import { liveDataDir } from '../../platform/public-config.ts'
import { openDirectory } from '../cluster/directory.ts'
import { addClusterCommand, confirmOption, parseCount } from '../cluster/flags.ts'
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
    .option('--data-dir <folder>', `the folder for the data (default: ${liveDataDir})`)
    .option('--local-authority', "take certificates from Caddy's own authority, as for a trial")
    .option('--shared-store', 'the bucket or folder may have backups of another marketplace')
    .option('--base-port <port>', 'first port of the processes', parseCount, defaultShape.basePort)
  const others = command.options
    .filter(({ envVar }) => envVar === undefined)
    .map((option) => option.attributeName())
  command
    .addOption(
      new Option(
        '--from-env',
        'write only the unit and the Caddyfile, for the .env that you have',
      ).conflicts(others),
    )
    .addOption(
      new Option(
        '--finish',
        'go on once the backup key has left this machine; it asks for the key, or reads its input',
      ).conflicts([...others, 'fromEnv']),
    )
    .addHelpText(
      'after',
      '\nAt a terminal, it asks for what is missing. It overwrites nothing.\nExit codes: 0 finished, 1 failed, 2 refused, 5 the backup key has yet to leave this machine.',
    )
    .action(async (flags) => {
      const { finishInit, init, initFromEnv } = await import('./init.ts')
      if (flags.fromEnv) initFromEnv()
      else if (flags.finish) await finishInit()
      else process.exitCode = await init(flags)
    })
}

export function addAcceptDataDirCommand(program: Command): void {
  addClusterCommand(
    program,
    'accept-data-dir',
    'let a public marketplace start in a folder that init has not made, as on a further machine',
  )
    .addOption(confirmOption())
    .action(async ({ dataDir, confirm }) => {
      const { acceptDataDir } = await import('./accept.ts')
      await acceptDataDir(openDirectory(dataDir), confirm)
    })
}
