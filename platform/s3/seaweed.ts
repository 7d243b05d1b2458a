/** Starts SeaweedFS (`weed` in PATH) on loopback. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type LocalS3, newKeys, startProgram } from './local-server.ts'

export type Seaweed = LocalS3

const services = ['master', 'volume', 'filer', 's3']

/** It uses eight ports from `firstPort` on. */
export async function startSeaweed(folder: string, firstPort: number): Promise<Seaweed> {
  const [keys, readOnlyKeys] = [newKeys(), newKeys()]
  const identities = [
    { name: 'agora', credentials: [keys], actions: ['Admin'] },
    { name: 'reader', credentials: [readOnlyKeys], actions: ['Read', 'List'] },
  ]
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 's3.json'), JSON.stringify({ identities }))
  return await startProgram({
    folder,
    command: ['weed', ...argumentsFor(folder, firstPort)],
    port: firstPort + 2 * services.indexOf('s3'),
    keys,
    readOnlyKeys,
    cleanUp() {
      // No flag moves these sockets.
      for (const [place, name] of services.entries()) {
        rmSync(`/tmp/seaweedfs-${name}-grpc-${firstPort + 2 * place + 1}.sock`, { force: true })
      }
    },
  })
}

function argumentsFor(folder: string, firstPort: number): string[] {
  const ports = services.flatMap((name, place) => [
    `-${name}.port=${firstPort + 2 * place}`,
    `-${name}.port.grpc=${firstPort + 2 * place + 1}`,
  ])
  return [
    'server',
    ...['-ip=127.0.0.1', '-ip.bind=127.0.0.1', ...ports],
    ...['-master.telemetry=false', '-master.peers=none', '-master.volumeSizeLimitMB=1024'],
    ...[`-dir=${folder}`, '-volume.max=128', '-volume.minFreeSpace=0'],
    ...['-filer', `-filer.localSocket=${join(folder, 'filer.sock')}`],
    ...['-s3', `-s3.config=${join(folder, 's3.json')}`, '-s3.port.iceberg=0'],
    `-s3.localSocket=${join(folder, 's3.sock')}`,
  ]
}
