/** `./agora torture` on one machine, with the kinds of faults that growth.test.ts leaves out. */
import { it } from 'vitest'
import { missingForHosts } from '../../../lab/torture/cluster/namespaces.ts'
import { kindsAnywhere } from '../../../lab/torture/faults/kinds.ts'
import { torture } from '../../run-torture.ts'
import { expectBusyAndDisturbed, flags, slowKinds } from './runs.ts'

/** Where growth.test.ts cannot run, this run takes over those of its faults that need no hosts. */
const kinds = missingForHosts() === undefined ? slowKinds : kindsAnywhere

it('torture finds nothing while processes die, disks are wiped and members change', async () => {
  expectBusyAndDisturbed(await torture([...flags, '--faults', kinds.join(',')]), kinds)
})
