/**
 * The RSpecs that profile.py makes for its presets. Rendering them needs geni-lib, which no package
 * registry has in a version that works: clone https://github.com/nbastin/genilib, install its
 * requirements (Debian: python3-lxml python3-six python3-cryptography python3-requests
 * python3-wrapt), and after each change of profile.py:
 *
 *   PYTHONPATH=…/genilib npx vitest run deploy/cloudlab/profile.test.ts -u
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { clusterSettings } from './cluster-settings.ts'
import { parseHosts } from './hosts-file.ts'
import { hostsFromManifest } from './manifest.ts'
import { need, needs, program } from '../../platform/testing/needs.ts'

const path = (name: string): string => fileURLToPath(new URL(name, import.meta.url))
const profile = readFileSync(path('profile.py'))
const python = '/usr/bin/python3'
const hasGeniLib = spawnSync(python, ['-c', 'import geni.portal']).status === 0

/** Changes with profile.py, so that without geni-lib, too, nobody forgets to render again. */
const origin = `<!-- Made by profile.py ${createHash('sha256').update(profile).digest('hex')} -->\n`

/** With Python 3, geni-lib writes bytes to standard output. */
const runner = `
import runpy, sys
sys.stdout = sys.stdout.buffer
sys.argv = sys.argv[1:]
runpy.run_path(sys.argv[0], run_name="__main__")`

function run(...flags: string[]) {
  return spawnSync(python, ['-c', runner, path('profile.py'), ...flags], { encoding: 'utf8' })
}

describe.each([
  { preset: 'small', machines: 12 },
  { preset: 'full', machines: 20 },
])('the preset $preset', ({ preset, machines }) => {
  const file = path(`rspecs/${preset}.xml`)

  it('renders its RSpec', needs(need('geni-lib', hasGeniLib)), async () => {
    await expect(origin + run('--preset', preset).stdout).toMatchFileSnapshot(file)
  })

  it('has an RSpec of the present profile, from which bootstrap.sh can make the settings', () => {
    const rspec = readFileSync(file, 'utf8')
    expect(rspec.slice(0, origin.length)).toBe(origin)
    // A manifest repeats the request, and adds what CloudLab has chosen.
    const hosts = parseHosts(hostsFromManifest(rspec))
    expect(hosts.hosts).toHaveLength(machines)
    expect(clusterSettings(hosts).PAYMENT_URL).toBe('https://10.10.1.41:5090/payment')
  })
})

it('makes further products groups', needs(need('geni-lib', hasGeniLib)), () => {
  const settings = clusterSettings(parseHosts(hostsFromManifest(run('--groups', '2').stdout)))
  expect(settings.PRODUCT_DBS_2).toBe('0-10.10.1.121:5300,1-10.10.1.122:5305,2-10.10.1.123:5310')
})

it.each([
  ['--groups 9', 'from 1 to 8 products groups'],
  ['--customers 4', '4 machines for customers are not possible'],
  ['--sellers 10', '10 machines for sellers are not possible'],
  ['--hardware c220g5', 'Only physical machines have a hardware type'],
  ['--kind physical --hardware c220g5,c220g1', 'single hardware type'],
  ['--disk 5', 'from 10 to 200 GB'],
])('refuses %s', needs(need('geni-lib', hasGeniLib)), (flags, message) => {
  const { status, stderr } = run(...flags.split(' '))
  expect(status).toBeGreaterThan(100)
  expect(stderr).toContain(message)
})

it(
  'publish-profile.sh pushes the project with profile.py at the top, again and again',
  needs(program('git')),
  () => {
    const folder = temporaryFolder()
    // Git may not know who uses this machine.
    const env = {
      ...process.env,
      GIT_AUTHOR_NAME: 'A',
      GIT_COMMITTER_NAME: 'A',
      EMAIL: 'a@example',
    }
    const gitIn =
      (cwd: string) =>
      (...words: string[]) =>
        execFileSync('git', words, { cwd, env }).toString()
    // A small project of its own: this one has a long history, or none.
    const [project, published] = [join(folder, 'project'), join(folder, 'published')]
    for (const name of ['profile.py', 'publish-profile.sh']) {
      cpSync(path(name), join(project, 'deploy/cloudlab', name))
    }
    gitIn(project)('init', '--quiet')
    gitIn(project)('add', '.')
    gitIn(project)('commit', '--quiet', '--no-gpg-sign', '--message', 'The project')
    gitIn(folder)('init', '--quiet', '--bare', published)
    const git = gitIn(published)
    for (const commits of [1, 2]) {
      execFileSync(join(project, 'deploy/cloudlab/publish-profile.sh'), [published], { env })
      expect(git('show', 'main:profile.py')).toBe(profile.toString())
      expect(git('show', 'main:deploy/cloudlab/profile.py')).toBe(profile.toString())
      expect(Number(git('rev-list', '--count', '--grep=^A CloudLab profile', 'main'))).toBe(commits)
    }
  },
)
