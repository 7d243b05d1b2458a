/** The commands refuse a variable that is gone, and say where it is set and what its name is now. */
import { expect, it } from 'vitest'
import { emptyMachine } from './empty-machine.ts'

const { agora, configure } = emptyMachine()
const marketplace = { CLUSTER_SECRET: 'a secret for this test only', MARKETPLACE_NAME: 'sud' }
const key = 'the-key-of-a-business'
const refusal = 'PARTNER_KEYS is now called PORTAL_KEYS. Rename it.'

it.each(['up', 'start-server-group portals', 'restart --rolling'])(
  '%s refuses it in .env, and in the environment',
  async (command) => {
    const program = configure(`CURRENCY=USD\nPARTNER_KEYS=${key}`)
    const [inFile, inShell] = await Promise.all([
      agora(command, { program, environment: marketplace }),
      agora(command, { environment: { ...marketplace, PARTNER_KEYS: key } }),
    ])
    expect(inFile).toMatchObject({ code: 2, stderr: expect.stringContaining(`line 2: ${refusal}`) })
    expect(inShell).toMatchObject({ code: 2, stderr: expect.stringContaining(refusal) })
    expect(inFile.stderr + inShell.stderr).not.toContain(key)
  },
)

it('doctor names it, and goes on', async () => {
  const program = configure(`CURRENCY=USD\nPARTNER_KEYS=${key}`)
  const { code, stdout, stderr } = await agora('doctor', { program, environment: marketplace })
  expect([code, stdout]).toEqual([1, expect.stringContaining(`line 2: ${refusal}`)])
  expect(stdout + stderr).not.toContain(key)
})
