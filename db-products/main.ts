/**
 * One replica of a products group as a process: `node dist/db-products/main.js --id 0`. For another
 * group than the first, `--group 2` comes before that.
 */
import process from 'node:process'
import { productGroupName } from '../common/product-groups.ts'
import { loadConfigOrExit } from '../platform/config.ts'
import { membersAtStart } from '../replication/replica/members.ts'
import { memberFromArguments, orExit, runReplica } from '../replication/replica/run.ts'
import { productsReplicaConfig, requireBucketKeys } from './config.ts'
import { productsReplica } from './replica.ts'

const config = loadConfigOrExit((read) => {
  requireBucketKeys(read)
  return productsReplicaConfig(read)
})
const argv = process.argv.slice(2)
const number = argv[0] === '--group' ? Number(argv.splice(0, 2)[1]) : 1
const configured = config.productGroups[number - 1]
if (configured === undefined) {
  process.stderr.write(`--group must be 1 to ${config.productGroups.length} (PRODUCT_GROUPS)\n`)
  process.exit(2)
}
const self = memberFromArguments(configured, argv)
const { dataDir, clusterSecret: secret } = config
const groupName = productGroupName(number)
const members = orExit(membersAtStart({ groupName, configured, dataDir, secret }, self))
await runReplica(productsReplica(config, self, { number, members }), configured)
