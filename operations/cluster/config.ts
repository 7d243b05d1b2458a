/**
 * The configuration of a cluster: every variable that any of its processes reads. Reading them
 * together reveals wrong values, and addresses that are used twice, before a process starts.
 */
import { buyerConfig } from '../../buyer/config.ts'
import { isEmail } from '../../common/office/mail.ts'
import { customersReplicaConfig } from '../../db-customers/config.ts'
import { productsReplicaConfig } from '../../db-products/config.ts'
import { officeConfig } from '../../office/config.ts'
import type { ProcessConfig } from '../../platform/config.ts'
import type { ConfigReader } from '../../platform/config-reader.ts'
import { portalsConfig } from '../../portals/config.ts'
import { tidyEmail } from '../../roles/api/email-address.ts'
import { sellerConfig } from '../../seller/config.ts'
import { backupsConfig } from './config/backups.ts'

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

function noticesConfig(read: ConfigReader): { readonly operatorEmail: string | undefined } {
  const typed = read.optional('OPERATOR_EMAIL')
  const operatorEmail = typed && tidyEmail(typed)
  if (operatorEmail !== undefined && !isEmail(operatorEmail)) {
    read.refuse('OPERATOR_EMAIL', 'an address such as ann@example.com')
  }
  return { operatorEmail }
}
