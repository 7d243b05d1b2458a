import { hostname, networkInterfaces } from 'node:os'
import { expect, it } from 'vitest'
import { freePort } from '../../../platform/testing/ports.ts'
import type { PlannedProcess } from '../plan.ts'
import { isThisMachine, portProblems } from './ports.ts'

it('knows the addresses and names of this machine', async () => {
  const own = Object.values(networkInterfaces()).flatMap((all = []) =>
    all.map((one) => one.address),
  )
  const here = ['127.0.0.1', '127.9.9.9', '0.0.0.0', '::', 'localhost', hostname(), ...own]
  for (const host of here) expect([host, await isThisMachine(host)]).toEqual([host, true])
  // The second is for documentation only (RFC 5737), the last never exists (RFC 2606).
  const elsewhere = ['192.0.2.1', '2001:db8::1', '127.example.invalid', 'db-3.invalid']
  for (const host of elsewhere) expect([host, await isThisMachine(host)]).toEqual([host, false])
})

it('notices two spellings of one address', async () => {
  const port = await freePort()
  const plan = (name: string, host: string): PlannedProcess => {
    return { name, group: 'sellers', host, port, argv: [], tls: undefined, secret: '' }
  }
  const problems = await portProblems([plan('seller-0', '127.0.0.1'), plan('seller-1', '0.0.0.0')])
  expect(problems).toHaveLength(1)
  expect(await portProblems([plan('seller-0', 'localhost')])).toEqual([])
})
