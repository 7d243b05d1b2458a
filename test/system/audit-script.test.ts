/** scripts/audit.mjs with the real npm, and a registry of the test's own. */
import { execFile } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:http'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { listenLocally } from '../../platform/testing/listen.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'

const script = fileURLToPath(new URL('../../scripts/audit.mjs', import.meta.url))
let folder: string
let registry: Server | undefined

/** A package that needs `sold` to run, and `tried` to be tested. */
beforeEach(() => {
  folder = temporaryFolder()
  const needs = { dependencies: { sold: '1.0.0' }, devDependencies: { tried: '1.0.0' } }
  write('package.json', { name: 'shop', version: '1.0.0', ...needs })
  write('package-lock.json', {
    name: 'shop',
    version: '1.0.0',
    lockfileVersion: 3,
    requires: true,
    packages: {
      '': { name: 'shop', version: '1.0.0', ...needs },
      'node_modules/sold': { version: '1.0.0' },
      'node_modules/tried': { version: '1.0.0', dev: true },
    },
  })
})
afterEach(() => {
  registry?.close()
  registry = undefined
})

const write = (name: string, content: unknown): void =>
  writeFileSync(join(folder, name), JSON.stringify(content))

async function audit(
  answer: RequestListener,
): Promise<{ status: number | string | null | undefined; stdout: string; stderr: string }> {
  const server = createServer(answer)
  registry = server
  const port = await listenLocally(server)
  const environment = {
    ...process.env,
    npm_config_registry: `http://127.0.0.1:${port}/`,
    npm_config_cache: join(folder, 'cache'),
    npm_config_fetch_retries: '0',
  }
  return await new Promise((resolve) => {
    const options = { cwd: folder, env: environment }
    execFile(process.execPath, [script], options, (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : error.code, stdout, stderr }),
    )
  })
}

/** Only the question for vulnerabilities is answered. */
const advisories =
  (found: Readonly<Record<string, unknown>>): RequestListener =>
  ({ method }, response) => {
    if (method === 'POST') response.end(JSON.stringify(found))
    else response.writeHead(404).end('{}')
  }
const advisory = (title: string, severity: string) => [
  { id: 1, url: `https://example.org/${severity}`, title, severity, vulnerable_versions: '<2' },
]

it('succeeds if the registry knows no vulnerability', async () => {
  const run = await audit(advisories({}))
  expect(run).toMatchObject({ status: 0, stdout: 'Known vulnerabilities: 0\n' })
})

it('fails if it knows one, and says whether the package is used in production', async () => {
  const found = { sold: advisory('It leaks', 'high'), tried: advisory('It hangs', 'low') }
  const { status, stdout } = await audit(advisories(found))
  expect(stdout.split('\n').slice(0, 3)).toEqual([
    'sold, in production, high: It leaks (https://example.org/high)',
    'tried, in development, low: It hangs (https://example.org/low)',
    'Known vulnerabilities: 2',
  ])
  expect(status).toBe(1)
})

it.each([404, 405, 500])('says that it could not ask if the answer is %i', async (status) => {
  const run = await audit((_request, response) => response.writeHead(status).end())
  expect(run).toMatchObject({ status: 0, stdout: expect.stringMatching(/^COULD NOT ASK .*: \d+ /) })
})

it('says that it could not ask if nobody answers', async () => {
  const run = await audit((request) => request.socket.destroy())
  expect(run).toMatchObject({ status: 0, stdout: expect.stringMatching(/^COULD NOT ASK /) })
})

it('fails if npm does not ask', async () => {
  rmSync(join(folder, 'package-lock.json'))
  const run = await audit(advisories({}))
  expect(run).toMatchObject({ status: 1, stderr: expect.stringContaining('lockfile') })
})
