/** Programs that use the portals: Python with grpcio and paho-mqtt, and `./agora partner`. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { portalsProto } from '../../../partners/protos.ts'
import { assetPath } from '../../../platform/assets.ts'
import type { TestCluster } from '../cluster.ts'
import { uniqueName } from '../people.ts'
import { keys } from './portal.ts'
import { need, needs } from '../../needs.ts'

const python = '/usr/bin/python3'
const plugin = spawnSync('sh', ['-c', 'command -v grpc_python_plugin'], {
  encoding: 'utf8',
}).stdout.trim()
const hasPython =
  plugin !== '' && spawnSync(python, ['-c', 'import grpc, paho.mqtt, google.protobuf']).status === 0

export function otherPrograms(cluster: () => TestCluster): void {
  const packageLines = ['', 'package project;', 'package server;']
  it.each(packageLines)(
    'a Python program works whose proto says "%s"',
    needs(need('Python with grpc and paho', hasPython)),
    (line) => {
      const { adminPortals, orderPortals, brokers, dataDir } = cluster().report
      const folder = join(dataDir, uniqueName('python'))
      mkdirSync(folder)
      const proto = readFileSync(assetPath(portalsProto), 'utf8').replace(
        '"proto3";',
        `$&\n${line}`,
      )
      writeFileSync(join(folder, 'portals.proto'), proto)
      const outputs = ['--python_out=.', '--grpc_out=.', `--plugin=protoc-gen-grpc=${plugin}`]
      execFileSync('protoc', [...outputs, 'portals.proto'], { cwd: folder })
      const addresses = [adminPortals, orderPortals, brokers].map(([first = '']) => first)
      const words = [
        assetPath('test/e2e/partners/partner.py'),
        ...addresses,
        keys.partner,
        uniqueName('py'),
      ]
      const env = { ...process.env, PYTHONPATH: folder }
      const { stdout, stderr } = spawnSync(python, words, { env, encoding: 'utf8' })
      expect(stdout, stderr).toBe('done\n')
    },
  )

  it('./agora partner runs a script and single commands, also while a portal is down', () => {
    const { agora } = cluster()
    const script = `create-client shop 'Corner Shop'
      create-product pen 'Blue Pen' --price 2.50 --quantity 40 --set colour=blue
      create-order first shop pen=3
      update-order first pen=4
      update-product pen --price 3
      order first`
    const { stdout, status } = agora(['partner'], { input: script })
    expect([status, stdout]).toEqual([0, expect.stringContaining('Total 10.00 USD')])
    const { adminPortals } = cluster().report
    const servers = ['--server', `127.0.0.1:1,${adminPortals[0]}`]
    const pen = JSON.parse(agora(['partner', ...servers, 'product', 'pen', '--json']).stdout)
    expect(pen).toMatchObject({ price: 3, quantity: 36, held: 4, colour: 'blue' })
    const exitOf = (words: string) => agora(['partner', ...words.split(' ')]).status
    expect(
      ['order none', 'update-order first pen=99', 'update-order first pen'].map(exitOf),
    ).toEqual([4, 5, 2])
  })
}
