/** The operator repeats a wipe that was refused, but not while the member copies the data. */
import { expect, it } from 'vitest'
import { seededRandom } from '../../../common/random.ts'
import type { TortureCluster } from '../cluster/cluster.ts'
import { wipe } from './operator.ts'

/** The commands that the operator gives. After these answers, every command succeeds. */
async function commandsWith(answers: { code: number; said: string }[]): Promise<string[]> {
  const commands: string[] = []
  const agora = async (words: string) => {
    commands.push(words)
    return answers.shift() ?? { code: 0, said: '' }
  }
  const cluster = {
    processes: () => [{ name: 'customers-0', group: 'customers', host: '10.0.0.1' }],
    hosts: [{ address: '10.0.0.1', agora }],
  } as unknown as TortureCluster
  const { end } = await wipe('customers')(cluster, seededRandom(1))
  await end?.()
  return commands
}

it('leaves a member alone that is still copying the data', async () => {
  const said = 'It has not returned after 61.0 s. It continues by itself.'
  expect(await commandsWith([{ code: 7, said }])).toEqual(['wipe customers-0'])
})

it('tries again while the machine boots, although the exit code is the same', async () => {
  const said = 'No cluster is running in .agora. To start one: npm start'
  expect(await commandsWith([{ code: 7, said }])).toEqual(['wipe customers-0', 'wipe customers-0'])
})
