/** A business's program in Python, with grpcio and paho-mqtt, that knows only portals.proto. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { portalsProto } from '../../portals/protos.ts'
import { assetPath } from '../../platform/assets.ts'
import { startCluster, type TestCluster } from '../../torture/cluster/temporary-cluster.ts'
import { uniqueName } from '../e2e/people.ts'
import { need, needs } from '../../platform/testing/needs.ts'

const key = 'the-key-of-a-business'
const python = '/usr/bin/python3'
const plugin = spawnSync('sh', ['-c', 'command -v grpc_python_plugin'], {
  encoding: 'utf8',
}).stdout.trim()
const hasPython =
  plugin !== '' && spawnSync(python, ['-c', 'import grpc, paho.mqtt, google.protobuf']).status === 0

describe('a Python program', needs(need('Python with grpc and paho', hasPython)), () => {
  let cluster: TestCluster
  beforeAll(async () => {
    const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
    const environment = { PORTAL_KEYS: key }
    cluster = await startCluster({ flags: [...flags, '--portals', '1'], environment })
  })
  afterAll(() => cluster?.remove())

  it.each(['', 'package project;', 'package server;'])('works whose proto says "%s"', (line) => {
    const { adminPortals, orderPortals, brokers, dataDir } = cluster.report
    const folder = join(dataDir, uniqueName('python'))
    mkdirSync(folder)
    const proto = readFileSync(assetPath(portalsProto), 'utf8').replace('"proto3";', `$&\n${line}`)
    writeFileSync(join(folder, 'portals.proto'), proto)
    const outputs = ['--python_out=.', '--grpc_out=.', `--plugin=protoc-gen-grpc=${plugin}`]
    execFileSync('protoc', [...outputs, 'portals.proto'], { cwd: folder })
    const addresses = [adminPortals, orderPortals, brokers].map(([first = '']) => first)
    const words = [assetPath('test/system/portal-client.py'), ...addresses, key, uniqueName('py')]
    const env = { ...process.env, PYTHONPATH: folder }
    const { stdout, stderr } = spawnSync(python, words, { env, encoding: 'utf8' })
    expect(stdout, stderr).toBe('done\n')
  })
})
