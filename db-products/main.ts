/**
 * One replica of a products group as a process: `node dist/db-products/main.js --id 0`. For another
 * group than the first, `--group 2` comes before that.
 */
import process from 'node:process'
import { loadConfigOrExit } from '../platform/config.ts'
import { memberFromArguments, runReplica } from '../replication/replica/run.ts'
import { productsReplicaConfig } from './config.ts'
import { productsReplica } from './replica.ts'

const config = loadConfigOrExit(productsReplicaConfig)
const argv = process.argv.slice(2)
const number = argv[0] === '--group' ? Number(argv.splice(0, 2)[1]) : 1
const members = config.productGroups[number - 1]
if (members === undefined) {
  process.stderr.write(`--group must be 1 to ${config.productGroups.length} (PRODUCT_GROUPS)\n`)
  process.exit(2)
}
await runReplica(productsReplica(config, memberFromArguments(members, argv), { number, members }))
