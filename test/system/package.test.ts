/**
 * Installs the working tree as a user does, and trades there. npm makes the tarball from a git URL,
 * as it does to install one. prepare.test.ts shows that `npm pack` in a clone takes the same steps.
 */
import { chmodSync, chownSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { demoPassword } from '../../operations/demo/items.ts'
import type { ReadyReport } from '../../operations/cluster/start/up.ts'
import manifest from '../../package.json' with { type: 'json' }
import { assetPath, packageRoot } from '../../platform/assets.ts'
import { stateVersion } from '../../replication/state-machine/versions.ts'
import { need, needs, program, root } from '../../platform/testing/needs.ts'
import { firstPort } from '../../platform/testing/ports.ts'
import { filesOf } from '../surface/read/checkout.ts'
import { commitWorkingTree, Folder } from './package/folder.ts'
import { cachedPackages, type Registry, startRegistry } from './package/registry.ts'

const clone = need('a git clone', existsSync(assetPath('.git')))
const example = /```js\n(.*?)```/s.exec(
  readFileSync(assetPath('docs/integrating/clients.md'), 'utf8'),
)?.[1]
const tarball = `agora-${manifest.version}.tgz`
const nobody = 65_534

let top: string
let registry: Registry
let version: string

/** Nothing of the npm that runs the tests, and no registry but ours. */
function folder(name: string, { installed = name, user = {}, env = {} } = {}): Folder {
  const inherited = Object.entries(process.env).filter(
    ([one]) => !/^(npm|NODE)_(?!OPTIONS)/i.test(one),
  )
  const all = {
    ...Object.fromEntries(inherited),
    // `agora` is what `npx agora` runs, without the time that npm takes to start.
    PATH: join(top, installed, 'node_modules/.bin') + delimiter + process.env.PATH,
    XDG_STATE_HOME: join(top, name, 'state'),
    npm_config_userconfig: join(top, 'npmrc'),
    npm_config_registry: registry.url,
    npm_config_cache: join(top, 'cache'),
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
    npm_config_yes: 'false',
    ...env,
  }
  return new Folder(join(top, name), { ...user, env: all })
}

/** Runs the example of docs/integrating/clients.md. A seller must then have the sale. */
async function expectTrade(market: Folder, { buyers, sellers }: ReadyReport): Promise<void> {
  market.write('buy.mjs', example?.replace('http://127.0.0.1:5020', buyers[0] ?? '') ?? '')
  expect(await market.run('node buy.mjs')).toBe('completed\n')
  market.write(
    'sales.mjs',
    `import { createSellerClient } from 'agora'
    const seller = createSellerClient({ servers: ${JSON.stringify(sellers)} })
    await seller.login({ username: 'northlane', password: '${demoPassword}' })
    console.log(JSON.stringify((await seller.listSales()).items[0]))`,
  )
  expect(JSON.parse(await market.run('node sales.mjs'))).toMatchObject({
    name: expect.stringContaining('Trail Shoe'),
    quantity: 2,
  })
}

describe('the package', needs(program('git'), clone, cachedPackages), () => {
  beforeAll(async () => {
    top = mkdtempSync(join(tmpdir(), 'agora-package-'))
    // PostgreSQL runs as another user.
    chmodSync(top, 0o755)
    registry = await startRegistry()
    const commit = commitWorkingTree(join(top, 'clone')).slice(0, 12)
    version = `agora ${manifest.version}, commit ${commit}, data version ${stateVersion}\n`
  })
  afterAll(() => {
    registry.close()
    rmSync(top, { recursive: true })
  })

  describe('from a tarball, without scripts and read-only', () => {
    let market: Folder
    let report: ReadyReport & { readonly said: string }
    let installed: Record<string, number>

    beforeAll(async () => {
      market = folder('tarball')
      market.write('package.json', '{}')
      await market.run(`npm pack git+file://${join(top, 'clone')}`)
      await market.run(`npm install --ignore-scripts ./${tarball}`)
      await market.run('chmod -R a-w node_modules')
      installed = market.filesOf('node_modules')
      market.write('.env', 'CURRENCY=EUR\n')
      report = await market.start(`npx agora up --seed --portals 1 --base-port ${firstPort}`)
    })
    afterAll(async () => {
      await market.stop()
      await market.run('chmod -R u+w node_modules')
    })

    it('trades through the exported clients', () => expectTrade(market, report))

    it('adds the whole demo', () => {
      expect(report.said).toContain('Added 6 shop pages and 18 orders')
    })

    it('has types that a strict project accepts, and that refuse a wrong call', async () => {
      expect(example?.trim().split('\n')).toHaveLength(10)
      market.write('buy.mts', `${example}// @ts-expect-error\nbuyer.addToCart(2, 'x')\n`)
      const compilerOptions = { strict: true, module: 'nodenext', types: [], noEmit: true }
      market.write('tsconfig.json', JSON.stringify({ compilerOptions, files: ['buy.mts'] }))
      expect(await market.run(`node '${assetPath('node_modules/typescript/bin/tsc')}'`)).toBe('')
    })

    it('ships no types of the servers', async () => {
      const files = await market.run(`cd node_modules/agora/dist && find . -name '*.d.ts'`)
      expect(files).toContain('seller/operations/pickups.d.ts')
      expect(files).not.toMatch(/\/(server|cli|db-\w+)\//)
    })

    it('names its version, commit and data version', async () => {
      expect(await market.run('agora --version')).toBe(version)
    })

    it('keeps its data in the current folder, and reads the .env there', async () => {
      expect(report.dataDir).toBe(join(market.path, '.agora'))
      expect(await market.run('agora buyer search trail shoe')).toContain('89.90 EUR')
    })

    it('names commands that work there, and leaves the texts of users alone', async () => {
      const said = report.said + (await market.run('agora --help'))
      expect(said).toContain('npx agora up --seed')
      expect(said).toContain('npx agora members products')
      expect(said).not.toMatch(/\.\/agora|npm start/)
      const { stderr } = await market.try('agora seed --items ./agora')
      expect(stderr).toContain("'./agora' is invalid")
    })

    it('names no npx to people at other machines, where it would fetch another package', async () => {
      const dist = 'node_modules/agora/dist'
      expect(await market.run(`grep -rl 'agora operators add' ${dist}/web`)).toContain('.js')
      expect(await market.try(`grep -rl 'npx agora' ${dist}/web`)).toMatchObject({ stdout: '' })
      expect(await market.run(`cat ${dist}/seller/api/store-words.js`)).toContain('`agora till ')
    })

    it('serves its pages and their scripts', async () => {
      const { buyers, sellers, clusterPage, office } = report
      for (const page of [...buyers, ...sellers, clusterPage, office, `${buyers[0]}/docs`]) {
        const html = await (await fetch(page, { headers: { accept: 'text/html' } })).text()
        const script = /<script[^>]* src="([^"]+)"/.exec(html)?.[1] ?? 'no script'
        const { status, headers } = await fetch(new URL(script, page))
        expect([status, headers.get('content-type')], page).toEqual([
          200,
          expect.stringMatching(/javascript/),
        ])
      }
    })

    it('has the licence of each package that it inlines', async () => {
      const notices = await market.run('cat node_modules/agora/THIRD-PARTY-NOTICES.txt')
      // A bundle names each of its files in a comment.
      const comments = await market.run(
        "grep -rh --include '*.bundle.cjs' '^// node_modules/' node_modules/agora/dist | sort -u",
      )
      const inPrograms = new Set(comments.match(/(?<=node_modules\/)(@[^/]+\/)?[^/]+/g))
      expect(inPrograms.size).toBeGreaterThan(100)
      const named = notices.match(/(?<=^={80}\n)\S+/gm)
      expect(named).toEqual(expect.arrayContaining([...inPrograms, 'preact', 'zrender']))
      for (const file of ['express/LICENSE', 'echarts/NOTICE']) {
        expect(notices).toContain(readFileSync(assetPath(`node_modules/${file}`), 'utf8').trim())
      }
    })

    it('serves the licences of what its pages contain', async () => {
      const licence = readFileSync(assetPath('node_modules/preact/LICENSE'), 'utf8').trim()
      for (const site of [...report.buyers, ...report.sellers, report.clusterPage, report.office]) {
        const answer = await fetch(new URL('/third-party-notices.txt', site))
        const notices = await answer.text()
        expect(notices, site).toContain(licence)
        // csv-parse brings the streams of Node.js.
        expect(notices, site).toContain('Copyright Joyent')
      }
    })

    it('imports an item with its picture', async () => {
      market.write('password', demoPassword)
      market.write(
        'items.csv',
        'name,category,price,quantity,picture\nLamp,Home,9.90,3,till.webp\n',
      )
      await market.run('cp node_modules/agora/docs/pictures/till.webp .')
      await market.run('agora seller login northlane --password-file password')
      await market.run('agora seller import items.csv --pictures')
      const { items } = JSON.parse(await market.run('agora buyer search lamp --json'))
      expect(items).toContainEqual(
        expect.objectContaining({ name: 'Lamp', picture: expect.any(String) }),
      )
    })

    it('has portals', async () => {
      await market.run('agora portal create-client c1 Corner')
      expect(await market.run('agora portal client c1')).toContain('Corner')
    })

    it('completes commands', needs(program('bash')), async () => {
      const tab = 'COMP_WORDS=(agora logs buy); COMP_CWORD=2; _agora; echo $COMPREPLY'
      const script = `source <(agora completion bash); ${tab}`
      expect(await market.run(`bash -c '${script}'`)).toBe('buyer-0\n')
    })

    it('has all that bench and torture load', async () => {
      expect(await market.run('agora bench --help')).toContain('Usage: agora bench')
      expect(await market.try('agora torture --plant no-barrier')).toMatchObject({
        status: 2,
        stderr: '--plant edits the sources, so it needs a clone.\n',
      })
      market.write(
        'chart.mjs',
        `import { drawChart } from 'agora/dist/lab/bench/picture.js'
        console.log(await drawChart('Sales', {}, { width: 10, height: 10 }))`,
      )
      expect(await market.run('node chart.mjs')).toMatch(/^<svg.*<title>Sales/)
    })

    it('has no other tests, and no sources', () => {
      const own = Object.keys(installed).filter((path) => path.startsWith('agora/'))
      const wanted = [
        'dist/launcher/main.js',
        'deploy/nginx/agora.conf',
        'deploy/monitoring/alerts.yml',
        ...filesOf(packageRoot, '.proto'),
      ]
      expect(own).toEqual(expect.arrayContaining(wanted.map((path) => `agora/${path}`)))
      const unwanted = /(?<!\.d)\.tsx?$|\.test\.|\.map$|\/(integration|system|testing|\.compiled)\//
      expect(own.filter((path) => unwanted.test(path))).toEqual([])
    })

    it('runs as an ordinary user, who restores a backup', needs(root), async () => {
      const home = join(top, 'user')
      const user = { uid: nobody, gid: nobody }
      const other = folder('user', { installed: 'tarball', user, env: { HOME: home } })
      onTestFinished(() => other.stop())
      await market.run('agora backup ../user/backup.gz')
      for (const path of [home, join(home, 'backup.gz')]) chownSync(path, nobody, nobody)
      other.write('.env', 'CURRENCY=EUR\n')
      // Between the ports of the other marketplace.
      await other.start(`agora up --base-port ${firstPort + 500}`)
      await other.run('agora restore backup.gz')
      expect(await other.run('agora buyer search trail shoe')).toContain('89.90 EUR')
    })

    it('does not read the .env of another user', needs(root), async () => {
      const shared = folder('shared', { installed: 'tarball' })
      shared.write('.env', 'DATA_DIR=theirs\n')
      chownSync(join(shared.path, '.env'), nobody, nobody)
      const { stderr } = await shared.try('agora status')
      expect(stderr).toContain('.env is not used')
      expect(stderr).toContain(`no cluster in ${join(shared.path, '.agora')}`)
    })

    it('has changed nothing in node_modules', async () => {
      await market.stop()
      expect(market.filesOf('node_modules')).toEqual(installed)
    })
  })
})
