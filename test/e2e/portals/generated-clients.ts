/** Programs in Python, with grpcio and paho-mqtt, that know only the .proto files. */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { portalsProto } from '../../../portals/protos.ts'
import { assetPath, packageRoot } from '../../../platform/assets.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { uniqueName } from '../people.ts'
import { need, needs } from '../../../platform/testing/needs.ts'
import { issueCertificate } from '../../../platform/secrets/certificates.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { releases } from '../../releases.ts'
import { protoFacts } from '../../surface/read/protos.ts'
import { history, shell } from '../../system/upgrade/release.ts'
import { keys } from './portal.ts'

const python = '/usr/bin/python3'
const plugin = spawnSync('sh', ['-c', 'command -v grpc_python_plugin'], {
  encoding: 'utf8',
}).stdout.trim()
const hasPython =
  plugin !== '' && spawnSync(python, ['-c', 'import grpc, paho.mqtt, google.protobuf']).status === 0

const withPython = need('Python with grpc and paho', hasPython)

function generate(into: string, include: string, ...files: string[]): void {
  const outputs = [
    `--python_out=${into}`,
    `--grpc_out=${into}`,
    `--plugin=protoc-gen-grpc=${plugin}`,
  ]
  execFileSync('protoc', ['-I', include, ...outputs, ...files], { cwd: packageRoot })
}

function expectDone(script: string, folder: string, words: readonly string[]): void {
  const argv = [assetPath(`test/e2e/portals/${script}`), ...words]
  const env = { ...process.env, PYTHONPATH: folder }
  const { stdout, stderr } = spawnSync(python, argv, { env, cwd: folder, encoding: 'utf8' })
  expect(stdout, stderr).toBe('done\n')
}

/** Compiles what is shipped for each file of a release, as docs/integrating/grpc.md says. */
function generateFor(release: string, commit: string, into: string): void {
  const paths = shell('git ls-tree -r --name-only "$1"', commit).match(
    /^(?!bench|.*test).*\.proto$/gm,
  )
  for (const path of paths ?? []) {
    const frozen = join(dirname(path), release, basename(path))
    const shipped = existsSync(assetPath(frozen)) ? frozen : path
    const [then, now] = [
      shell('git show "$1:$2"', commit, path),
      readFileSync(assetPath(shipped), 'utf8'),
    ].map(protoFacts)
    expect(
      then?.filter((fact) => !now?.includes(fact)),
      shipped,
    ).toEqual([])
    if (then?.includes('imports nothing')) generate(into, dirname(shipped), basename(shipped))
    if (shipped === path) generate(into, '.', path)
  }
}

export function generatedClientTests(cluster: () => TestCluster): void {
  function expectPortalsToWork(folder: string): void {
    const { adminPortals, orderPortals, brokers } = cluster().report
    const addresses = [adminPortals, orderPortals, brokers].map(([first = '']) => first)
    expectDone('portal-client.py', folder, [...addresses, keys.partner, uniqueName('py')])
  }

  it.each(['project', 'server'])(
    'works whose proto has the package %s',
    needs(withPython),
    (name) => {
      const folder = temporaryFolder()
      const proto = readFileSync(assetPath(portalsProto), 'utf8')
      writeFileSync(
        join(folder, 'portals.proto'),
        proto.replace('"proto3";', `$&\npackage ${name};`),
      )
      generate(folder, folder, 'portals.proto')
      expectPortalsToWork(folder)
    },
  )

  for (const [release, commit] of Object.entries(releases)) {
    it(`of ${release} is generated again, and works`, needs(withPython, history(commit)), () => {
      const { report, directory } = cluster()
      const folder = temporaryFolder()
      generateFor(release, commit, folder)
      const credentials = issueCertificate(directory.secret(), 'operator', [])
      for (const [name, pem] of Object.entries(credentials))
        writeFileSync(join(folder, `${name}.pem`), pem)
      const addresses = [report.customers, report.products, report.adminPortals].map(
        ([first = '']) => first,
      )
      expectDone('replica-client.py', folder, [release, ...addresses, keys.operator])
      if (release !== '0.1.0') expectPortalsToWork(folder)
    })
  }
}
