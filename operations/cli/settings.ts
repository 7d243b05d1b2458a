/** The commands of `./agora settings`. */
import type { Command } from 'commander'
import { stripBase64 } from '../../common/metadata/strip.ts'
import { settingLimits } from '../../common/office/settings.ts'
import type { Connection } from '../../office/cli/connection.ts'
import { removeLogo, setLogo } from '../../office/work/front-page.ts'
import { getLegalPage, removeLegalPage, setLegalPage } from '../../office/work/legal-pages.ts'
import { changeSettings, getSettings } from '../../office/work/settings.ts'
import { readBytes } from '../../platform/text-file.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { printResult } from '../../roles/cli/output.ts'
import { addDeclared, addOfficeCommand, connected } from './flags.ts'

export function addCommands(group: Command): void {
  addDeclared(group, getSettings, changeSettings)
  addOfficeCommand(group, 'logo [file]', 'set the logo: JPEG, PNG or WebP, of at most 128 KiB')
    .option('--remove', 'remove it instead')
    .action(connected(logo))
  const pages = group.command('pages').description('change the terms and other legal pages')
  addDeclared(pages, setLegalPage, getLegalPage, removeLegalPage)
}

/** In Base64, without its metadata. Throws RefusedFile, or the error of the file system. */
export function readLogo(path: string): string {
  return stripBase64(readBytes(path, settingLimits.logoBytes).toString('base64'))
}

async function logo(
  connection: Connection,
  file: string | undefined,
  { remove = false }: { readonly remove?: boolean },
): Promise<void> {
  if (remove === (file !== undefined)) throw new UsageError('Give either a file or --remove.')
  const call = connection.call()
  const changing =
    file === undefined
      ? removeLogo.perform(call)
      : setLogo.perform(call, { base64: readLogo(file) })
  printResult(connection, await changing, remove ? 'The logo is removed.' : 'The logo is set.')
}
