/**
 * A marketplace goes on with the data, and with the backup, of the latest release. Those of the other
 * releases are in earlier/, and migrations.test.ts opens that of every release without a cluster.
 */
import { describe } from 'vitest'
import { latestRelease } from '../../releases.ts'
import { storedDataTests } from './stored-data.ts'

const { dataVersion } = latestRelease

describe.each(['data', 'backup'] as const)(`the %s of version ${dataVersion}`, (way) =>
  storedDataTests(way, dataVersion),
)
