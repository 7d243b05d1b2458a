/**
 * The configuration of a cluster: every variable that any of its processes reads. Reading them
 * together reveals wrong values, and addresses that are used twice, before a process starts.
 */
import { buyerConfig } from '../../buyer/config.ts'
import { customersReplicaConfig } from '../../db-customers/config.ts'
import { productsReplicaConfig } from '../../db-products/config.ts'
import { officeConfig } from '../../office/config.ts'
import { portalsConfig } from '../../portals/config.ts'
import type { ProcessConfig } from '../../platform/config.ts'
import type { ConfigReader } from '../../platform/config-reader.ts'
import { sellerConfig } from '../../seller/config.ts'
import { backupsConfig } from './config/backups.ts'
import { noticesConfig } from './config/notices.ts'

export type ClusterConfig = ProcessConfig & ReturnType<typeof clusterConfig>

export function clusterConfig(read: ConfigReader) {
  return {
    ...sellerConfig(read),
    // Reads the variables of the payment service, too.
    ...buyerConfig(read),
    ...portalsConfig(read),
    ...officeConfig(read),
    ...customersReplicaConfig(read),
    ...productsReplicaConfig(read),
    ...backupsConfig(read),
    ...noticesConfig(read),
  }
}
