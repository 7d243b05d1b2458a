/** `./agora portal`, the command line for the portals. */
import { expect, it } from 'vitest'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'

export function commandLineTests(cluster: () => TestCluster): void {
  it('./agora portal runs a script and single commands, also while a portal is down', () => {
    const { agora } = cluster()
    const script = `create-client shop 'Corner Shop'
      create-product pen 'Blue Pen' --price 2.50 --quantity 40 --set colour=blue
      create-order first shop pen=3
      update-order first pen=4
      update-product pen --price 3
      order first`
    const { stdout, status } = agora(['portal'], { input: script })
    expect([status, stdout]).toEqual([0, expect.stringContaining('Total 10.00 USD')])
    const { adminPortals } = cluster().report
    const servers = ['--server', `127.0.0.1:1,${adminPortals[0]}`]
    const pen = JSON.parse(agora(['portal', ...servers, 'product', 'pen', '--json']).stdout)
    expect(pen).toMatchObject({ price: 3, quantity: 36, held: 4, colour: 'blue' })
    const exitOf = (words: string) => agora(['portal', ...words.split(' ')]).status
    expect(
      ['order none', 'update-order first pen=99', 'update-order first pen'].map(exitOf),
    ).toEqual([4, 5, 2])
  })
}
