/** Signs buyers up as a server of 0.5.0 does: with an address that nobody has proven. */
import { randomBytes, randomUUID } from 'node:crypto'
import { generatedUsername, UNNAMED_BUYER } from '../../../common/office/mail.ts'
import { createCustomersClient } from '../../../db-customers/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { password } from '../../../operations/demo/people.ts'
import { loadConfig } from '../../../platform/config.ts'
import { silent } from '../../../platform/testing/log.ts'
import { shopConfig } from '../../../roles/config.ts'
import { hashForSignUp } from '../../../roles/server/accounts/logins.ts'
import { createPasswords } from '../../../roles/server/accounts/passwords.ts'

export async function signUpUnproven(
  { directory }: Pick<TestCluster, 'directory'>,
  email: string,
  given = password,
): Promise<void> {
  const { customerDbs: members, clusterSecret: secret } = existingCluster(directory.path).config
  const config = loadConfig(shopConfig, { CLUSTER_SECRET: secret, ARGON2_MEMORY_KIB: '1024' })
  const passwords = await createPasswords(config.argon2)
  const passwordHash = await hashForSignUp(given, { email, address: '' }, { passwords, config })
  const customers = createCustomersClient({ members, secret, logger: silent })
  const names = { username: generatedUsername(randomBytes(8).toString('hex')), name: UNNAMED_BUYER }
  const client = { address: '', limit: 0, windowSeconds: 1 }
  const request = { context: { requestId: randomUUID() }, email, ...names, passwordHash, client }
  await customers
    .signUp(request, { deadline: { atUnixMs: Date.now() + 60_000 } })
    .finally(() => customers.close())
}
