/**
 * The real S3 servers that Agora is tested with. docs/internals/testing.md says where to get them.
 */
import { startGarage } from './garage.ts'
import type { LocalS3 } from './local-server.ts'
import { startMinio } from './minio.ts'
import { startSeaweed } from './seaweed.ts'

type Kind = {
  /** What it needs in PATH. */
  readonly programs: readonly string[]
  /** It keeps its files in `folder`, and uses at most eight ports from `firstPort` on. */
  start(folder: string, firstPort: number): Promise<LocalS3>
}

export const localS3Servers = {
  seaweedfs: { programs: ['weed'], start: startSeaweed },
  minio: { programs: ['minio', 'mc'], start: startMinio },
  garage: { programs: ['garage'], start: startGarage },
} as const satisfies Readonly<Record<string, Kind>>
