/** The command `./agora backup-key`. */
import type { Command } from 'commander'

export function addBackupKeyCommand(program: Command): void {
  program
    .command('backup-key')
    .description('make the key file for automatic backups, and print its BACKUP_KEY')
    .argument('<file>', 'the key file; one that exists is only read')
    .action(async (file: string) => (await import('./commands.ts')).printBackupKey(file))
}
