/** Starts Garage (`garage` in PATH) on loopback, as a cluster of one node. */
import { randomBytes } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type LocalS3, localRegion, newKeys, runTool, startProgram } from './local-server.ts'

/** It uses two ports from `firstPort` on. */
export async function startGarage(folder: string, firstPort: number): Promise<LocalS3> {
  const [keys, readOnlyKeys] = [newKeys(), newKeys()]
  const config = join(folder, 'garage.toml')
  const garage = (...words: string[]) => runTool(folder, ['garage', '-c', config, ...words])
  mkdirSync(folder, { recursive: true })
  writeFileSync(config, configFor(folder, firstPort), { mode: 0o600 })
  return await startProgram({
    folder,
    command: ['garage', '-c', config, 'server'],
    port: firstPort,
    keys,
    readOnlyKeys,
    async setUp() {
      const [node = ''] = (await garage('node', 'id', '--quiet')).split('@')
      await garage('layout', 'assign', '--zone', 'here', '--capacity', '10G', node)
      await garage('layout', 'apply', '--version', '1')
      for (const { accessKey, secretKey } of [keys, readOnlyKeys]) {
        await garage('key', 'import', '--yes', accessKey, secretKey)
      }
    },
    async createBucket(name) {
      await garage('bucket', 'create', name)
      await garage('bucket', 'allow', name, '--key', keys.accessKey, '--read', '--write')
      await garage('bucket', 'allow', name, '--key', readOnlyKeys.accessKey, '--read')
    },
  })
}

function configFor(folder: string, firstPort: number): string {
  return `metadata_dir = ${JSON.stringify(join(folder, 'meta'))}
data_dir = ${JSON.stringify(join(folder, 'data'))}
db_engine = "sqlite"
replication_factor = 1
rpc_bind_addr = "127.0.0.1:${firstPort + 1}"
rpc_public_addr = "127.0.0.1:${firstPort + 1}"
rpc_secret = "${randomBytes(32).toString('hex')}"

[s3_api]
s3_region = "${localRegion}"
api_bind_addr = "127.0.0.1:${firstPort}"
`
}
