/** The outputs that the manual shows are those of a running cluster, apart from ids and numbers. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { password } from '../../operations/demo/people.ts'
import { assetPath } from '../../platform/assets.ts'
import { folderForAll } from '../../platform/testing/temporary-folder.ts'
import { eventually } from '../../platform/until.ts'
import type { TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { command, statusOf } from './commands.ts'

const textOf = (page: string): string => readFileSync(assetPath(`docs/${page}`), 'utf8')

/** A line without what differs between runs: ids, numbers, and the widths of columns. */
const formOf = (line: string): string =>
  line
    .replace(/[\da-f-]{36}|\d+/g, '0')
    .replace(/\s+/g, ' ')
    .trim()

/** Each line that the page shows below the first such command must be among the printed ones. */
function expectShown(page: string, typed: string, printed: string): void {
  const [, after = ''] = textOf(page).split(`\n$ ${typed}\n`)
  const [output = ''] = after.split(/^(?:\$ |```)/m)
  const shown = output.split('\n').map(formOf)
  const lines = shown.filter((line) => line !== '' && line !== '…')
  expect(lines, `${page} shows no output of ${typed}`).not.toEqual([])
  const real = printed.split('\n').map(formOf)
  const outdated = lines.filter((line) => !real.includes(line))
  expect(outdated, `${page} is outdated. ${typed} prints:\n${printed}`).toEqual([])
}

/** They need a cluster of full size in which all processes work. */
export function manualTests(cluster: () => TestCluster): void {
  const folder = folderForAll()

  it('the manual shows what status and members print', async () => {
    // On a busy machine, a process may miss a probe.
    await eventually(async () => {
      expectShown('operating/operations.md', './agora status', await statusOf(cluster()))
      for (const group of ['customers', 'products']) {
        const { stdout } = await command(cluster(), 'members', group)
        expectShown('operating/members.md', `./agora members ${group}`, stdout)
      }
    })
  })

  it("the tutorial shows what its import and the seller's list print", async () => {
    const page = 'using/tutorial.md'
    const [catalogue, secret] = [join(folder, 'catalogue.csv'), join(folder, 'password')]
    writeFileSync(catalogue, /<<EOF\n(.*?)^EOF$/ms.exec(textOf(page))?.[1] ?? '')
    writeFileSync(secret, password)
    const seller = async (...words: string[]): Promise<string> => {
      const { stdout, stderr } = await command(cluster(), 'seller', ...words)
      return (stdout + stderr).replaceAll(catalogue, 'catalogue.csv')
    }
    await seller('create-account', 'anna', '--password-file', secret)
    expectShown(page, './agora seller import catalogue.csv', await seller('import', catalogue))
    expectShown(page, './agora seller items', await seller('items'))
  })

  it('the guide to REST shows a problem as a server sends it', async () => {
    const answer = await fetch(`${cluster().report.buyers[0]}/v1/items/2-999`)
    const printed = JSON.stringify(await answer.json(), null, 2)
    expectShown('integrating/rest.md', 'curl -s 127.0.0.1:5020/v1/items/2-999 | jq', printed)
  })
}
