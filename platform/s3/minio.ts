/** Starts MinIO (`minio` and its client `mc` in PATH) on loopback. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Keys, type LocalS3, newKeys, runTool, startProgram } from './local-server.ts'

export type Minio = LocalS3 & {
  /** Runs MinIO's client. The server's alias is `store`. */
  mc(...words: string[]): Promise<string>
  /** New keys with this policy, in S3's JSON. */
  addKeys(policy: string): Promise<Keys>
}

/** MinIO's client works with other S3 servers, too. `folder` gets its settings. */
export function mcFor(folder: string, access: Keys & { readonly url: string }): Minio['mc'] {
  const { url, accessKey, secretKey } = access
  const alias = { MC_HOST_store: `http://${accessKey}:${secretKey}@${new URL(url).host}` }
  return (...words) => runTool(folder, ['mc', ...words], alias)
}

/** In all buckets. */
export function policyAllowing(...actions: string[]): string {
  const statement = { Effect: 'Allow', Action: actions, Resource: ['arn:aws:s3:::*'] }
  return JSON.stringify({ Version: '2012-10-17', Statement: [statement] })
}

/** It uses only that port. */
export async function startMinio(folder: string, port: number): Promise<Minio> {
  const [keys, readOnlyKeys] = [newKeys(), newKeys()]
  const mc = mcFor(folder, { url: `http://127.0.0.1:${port}`, ...keys })

  async function allow(user: Keys, policy: string): Promise<Keys> {
    const name = user.accessKey
    const path = join(folder, `${name}.json`)
    writeFileSync(path, policy)
    await mc('admin', 'user', 'add', 'store', name, user.secretKey)
    await mc('admin', 'policy', 'create', 'store', name, path)
    await mc('admin', 'policy', 'attach', 'store', name, '--user', name)
    return user
  }

  const server = await startProgram({
    folder,
    command: ['minio', 'server', '--quiet', `--address=127.0.0.1:${port}`, join(folder, 'data')],
    environment: {
      MINIO_ROOT_USER: keys.accessKey,
      MINIO_ROOT_PASSWORD: keys.secretKey,
      MINIO_BROWSER: 'off',
      MINIO_UPDATE: 'off',
      MINIO_CALLHOME_ENABLE: 'off',
    },
    port,
    keys,
    readOnlyKeys,
    async setUp() {
      await mc('ready', 'store')
      await allow(readOnlyKeys, policyAllowing('s3:GetObject', 's3:ListBucket'))
    },
  })
  return { ...server, mc, addKeys: (policy) => allow(newKeys(), policy) }
}
