/**
 * An npm registry on loopback with the packages of the lockfile. It takes their files from npm's
 * cache, where installing this project has left them.
 */
import { execFileSync } from 'node:child_process'
import { createReadStream, existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { assetPath, packageRoot } from '../../../platform/assets.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import { type Lack, need } from '../../../platform/testing/needs.ts'

/** The lockfile has all fields of a manifest that npm needs to choose and place a package. */
type Locked = {
  readonly path: string
  readonly name: string
  readonly version: string
  readonly integrity: string
}

export type Registry = { readonly url: string; close(): void }

const lockfile = JSON.parse(readFileSync(assetPath('package-lock.json'), 'utf8'))
const locked: readonly Locked[] = Object.entries<Locked>(lockfile.packages)
  .filter(([path]) => path !== '')
  .map(([path, entry]) => {
    return { ...entry, path, name: entry.name ?? path.replace(/.*node_modules\//, '') }
  })

const cache = execFileSync('npm', ['config', 'get', 'cache'], {
  cwd: packageRoot,
  encoding: 'utf8',
}).trim()

/** The cache names each file by its hash. */
function cachedFile({ integrity }: Locked): string {
  const [algorithm = '', hash = ''] = integrity.split('-')
  const hex = Buffer.from(hash, 'base64').toString('hex')
  const folders = [algorithm, hex.slice(0, 2), hex.slice(2, 4)]
  return join(cache, '_cacache', 'content-v2', ...folders, hex.slice(4))
}

/** Those for other systems are neither installed nor cached. */
export const cachedPackages: Lack = need(
  "the packages in npm's cache (npm ci)",
  locked.every((one) => !existsSync(assetPath(one.path)) || existsSync(cachedFile(one))),
)

const tarballPath = ({ name, version }: Locked): string => `${name}/-/${version}.tgz`

export async function startRegistry(): Promise<Registry> {
  const server = createServer((request, response) => {
    const wanted = decodeURIComponent(request.url ?? '').slice(1)
    const versions = locked.filter(({ name }) => name === wanted)
    const packed = locked.find((one) => tarballPath(one) === wanted)
    // Otherwise npm would ask again at each installation.
    const headers = { 'cache-control': 'max-age=3600' }
    if (versions.length > 0) {
      response.writeHead(200, { ...headers, 'content-type': 'application/json' })
      response.end(JSON.stringify(describePackage(wanted, versions, url)))
    } else if (packed !== undefined && existsSync(cachedFile(packed))) {
      createReadStream(cachedFile(packed)).pipe(response.writeHead(200, headers))
    } else {
      response.writeHead(404).end()
    }
  })
  const port = await listenLocally(server)
  const url = `http://127.0.0.1:${port}/`
  return { url, close: () => server.close().closeAllConnections() }
}

function describePackage(name: string, versions: readonly Locked[], url: string): object {
  const manifests = versions.map((one) => {
    const dist = { tarball: url + tarballPath(one), integrity: one.integrity }
    return [one.version, { ...one, dist }]
  })
  return { name, 'dist-tags': {}, versions: Object.fromEntries(manifests) }
}
