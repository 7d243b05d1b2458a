/** Starts MinIO (`minio` and its client `mc` in PATH) on loopback. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Keys, type LocalStore, newKeys, runTool, startProgram } from './local-store.ts'

export type Minio = LocalStore & {
  /** Runs MinIO's client with all rights. The server's alias is `store`. */
  mc(...words: string[]): Promise<string>
  /** New keys that may do only this, such as `s3:GetObject`, in all buckets. */
  addKeys(actions: readonly string[]): Promise<Keys>
}

/** It uses only that port. */
export async function startMinio(folder: string, port: number): Promise<Minio> {
  const [keys, readOnlyKeys] = [newKeys(), newKeys()]
  const alias = { MC_HOST_store: `http://${keys.accessKey}:${keys.secretKey}@127.0.0.1:${port}` }
  const mc: Minio['mc'] = (...words) => runTool(folder, ['mc', ...words], alias)

  async function allow(user: Keys, actions: readonly string[]): Promise<Keys> {
    const name = user.accessKey
    const statement = { Effect: 'Allow', Action: actions, Resource: ['arn:aws:s3:::*'] }
    const path = join(folder, `${name}.json`)
    writeFileSync(path, JSON.stringify({ Version: '2012-10-17', Statement: [statement] }))
    await mc('admin', 'user', 'add', 'store', name, user.secretKey)
    await mc('admin', 'policy', 'create', 'store', name, path)
    await mc('admin', 'policy', 'attach', 'store', name, '--user', name)
    return user
  }

  const store = await startProgram({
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
      await allow(readOnlyKeys, ['s3:GetObject', 's3:ListBucket'])
    },
  })
  return { ...store, mc, addKeys: (actions) => allow(newKeys(), actions) }
}
