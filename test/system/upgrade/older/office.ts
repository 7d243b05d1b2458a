/** One-time codes beside the office that the release's `up` goes on serving. */
import { expect, onTestFinished } from 'vitest'
import { existingCluster } from '../../../../operations/cluster/cluster.ts'
import { keepOwnKey, ownEntry } from '../../../../operations/cluster/consortium/home.ts'
import { password } from '../../../../operations/demo/people.ts'
import { createOfficeClient } from '../../../../office/api/client.ts'
import { serveOffice } from '../../../../office/server/serve.ts'
import { silent } from '../../../../platform/testing/log.ts'
import { eventually } from '../../../../platform/until.ts'
import { awaitsUpgrade } from '../../../../roles/api/api-problem.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { turnOnCodes } from '../../../e2e/office/authenticator.ts'
import { codeOf } from '../../../e2e/rules/asking.ts'

const login = { username: 'olga', password }

export async function addOperator(running: TestCluster) {
  const words = ['operators', 'add', login.username, '--password-file', '-']
  expect(running.agora(words, { input: password }).status).toBe(0)
  const cluster = existingCluster(running.report.dataDir)
  const served = await serveOffice({
    config: cluster.config,
    logger: silent,
    address: { host: '127.0.0.1', port: 0 },
    ownEntry: (name) => ownEntry(cluster, name),
    keepOwnKey: () => keepOwnKey(cluster),
  })
  const clientOf = (url: string) => createOfficeClient({ servers: [url], giveUpAfterMs: 60_000 })
  const [older, newer] = [clientOf(running.report.office), clientOf(served.url)]
  onTestFinished(async () => {
    for (const client of [older, newer]) client.close()
    await served.close(0)
  })

  return {
    /** While the customers group has old and new replicas. */
    async expectLoginWithoutCodes(): Promise<void> {
      for (const client of [older, newer]) await client.login(login)
      await expect(turnOnCodes(newer, password)).rejects.toSatisfy(awaitsUpgrade)
    },

    async expectOlderOfficeToRefuse(): Promise<void> {
      await eventually(async () => void (await turnOnCodes(newer, password)))
      expect(await codeOf(older.login(login))).toBe('BAD_CREDENTIALS')
      older.token = newer.token
      expect(await codeOf(older.me())).toBe('UNAUTHENTICATED')
    },
  }
}
