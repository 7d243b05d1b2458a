/** The former names of commands and settings work, and the help does not list them. */
import { expect, it } from 'vitest'
import { emptyMachine } from './empty-machine.ts'

const { agora, configure } = emptyMachine()
const marketplace = { CLUSTER_SECRET: 'a secret for this test only', MARKETPLACE_NAME: 'sud' }

it('the help lists every command under a heading, by its present name', async () => {
  const { stdout } = await agora('help --all')
  expect(stdout).toMatch(/^Start and stop:\n {2}init /m)
  expect(stdout).toMatch(/^ {2}portal .*^ {2}consortium /ms)
  expect(stdout).not.toMatch(/^Commands:|partner/m)
})

it('partners key prints what consortium key prints, for the variable that releases have', async () => {
  const [former, present] = await Promise.all([
    agora('partners key', { environment: marketplace }),
    agora('consortium key', { environment: marketplace }),
  ])
  expect(former).toMatchObject({ code: 0, stdout: present.stdout })
  expect(former.stderr).toContain('for its PARTNERS. It has no secret.')
  expect(present.stderr).toContain('for its CONSORTIUM (PARTNERS up to Agora 0.2).')
})

it('the environment overrides .env under either name of a variable', async () => {
  const program = configure('CONSORTIUM_ITEMS_MAX=many')
  const keyWith = (settings: Record<string, string>) =>
    agora('payment-key', { program, environment: { ...marketplace, ...settings } })
  const [alone, overridden, fromOldSupervisor] = await Promise.all([
    keyWith({}),
    keyWith({ PARTNER_ITEMS_MAX: '7' }),
    keyWith({ PARTNER_ITEMS_MAX: '7', CONSORTIUM_ITEMS_MAX: 'many' }),
  ])
  expect(alone).toMatchObject({ code: 2, stderr: expect.stringContaining('_MAX is "many"') })
  expect([overridden.code, fromOldSupervisor.code]).toEqual([0, 0])
})

it('both names with different values in .env are refused', async () => {
  const program = configure('CONSORTIUM_ITEMS_MAX=7\nPARTNER_ITEMS_MAX=8')
  expect(await agora('payment-key', { program, environment: marketplace })).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('Set only one of them'),
  })
})
