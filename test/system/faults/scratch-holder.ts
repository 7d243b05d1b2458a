/** A process that holds a temporary database in the given folder, until a test kills it. */
import process from 'node:process'
import { Scratch } from '../../../operations/backup/changes/replay/scratch.ts'

const scratch = await Scratch.createIn(String(process.argv[2]))
await scratch.createDatabase('customers')
process.stdout.write('ready\n')
process.stdin.on('end', () => process.exit()).resume()
