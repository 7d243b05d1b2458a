/** What `./agora up --listen` refuses. test/system/deploy/container.test.ts shows it at work. */
import { expect, it } from 'vitest'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { markRehearsal } from '../../../operations/cluster/directory/rehearsal.ts'
import { emptyMachine } from './empty-machine.ts'

const { agora, path } = emptyMachine()

it('an address with a port is refused, as a flag and as a variable', async () => {
  const refusal = { code: 2, stderr: expect.stringContaining('of this machine, without a port') }
  const environment = { LISTEN_ADDRESS: '127.0.0.1:80' }
  expect(await agora('up --listen 127.0.0.1:80')).toMatchObject(refusal)
  expect(await agora('up', { environment })).toMatchObject(refusal)
})

it('a rehearsed restore is not opened', async () => {
  markRehearsal(new ClusterDirectory(path('here', '.agora')), {})
  expect(await agora('up --listen ::1')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('has a rehearsed restore, which stays on loopback'),
  })
})
