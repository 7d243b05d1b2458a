/** The output of ./agora for a reader that is slow or leaves early, and on a poor terminal. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { SessionFile } from '../../../platform/terminal/session-file.ts'
import { linux, needs, program } from '../../../platform/testing/needs.ts'
import { openTerminal, pseudoTerminal } from '../../terminal.ts'
import { emptyMachine } from '../../integration/command-line/empty-machine.ts'
import { launcher } from '../../integration/command-line/launcher-process.ts'
import { card, manyItems, startYenShop, token } from '../../integration/command-line/yen-shop.ts'

const { path, shell } = emptyMachine()

/** Returns the address of a shop at which the user is logged in. */
async function loggedIn(): Promise<string> {
  const { server } = await startYenShop()
  const place = { folder: path('home/.local/state/agora'), servers: [`http://${server}`] }
  const file = new SessionFile({ ...place, role: 'buyer', profile: 'default', onWriteError() {} })
  file.write({ token, username: 'zoe', currency: 'JPY' })
  return server
}

describe('output', () => {
  it('is complete when its reader is slow', needs(linux, program('bash')), async () => {
    const buyer = `agora buyer --server ${await loggedIn()}`
    const { stdout } = await shell(`${buyer} search --json | (sleep 1; cat)`)
    expect(JSON.parse(stdout).items).toHaveLength(manyItems.length)
    const full = await shell(`${buyer} search --json > /dev/full`)
    expect(full).toMatchObject({ code: 1, stderr: expect.stringContaining('no space left') })
  })

  it('may be closed early', needs(program('bash')), async () => {
    const buyer = `agora buyer --server ${await loggedIn()}`
    // A cluster that was started here, but does not run.
    mkdirSync(path('here', '.agora', 'logs'), { recursive: true })
    writeFileSync(path('here', '.agora', 'logs', 'payment.log'), 'one\ntwo\n')
    writeFileSync(path('here', '.agora', 'cluster-secret'), 'sixteen letters!')
    const lines = {
      'agora status --watch | head -2': 0,
      'agora status --watch -o json | true': 0,
      'agora logs payment | head -1': 0,
      [`${buyer} search | head -1`]: 0,
      [`${buyer} search --json | true`]: 0,
      // The outcome counts, also if nobody reads it.
      [`${buyer} buy --card-file - --json 2>&1 | true`]: 6,
      'agora --help | true': 0,
      'agora nonsense 2>&1 | true': 2,
    }
    // Together, because --watch notices only when it writes again.
    const runs = Object.entries(lines).map(async ([line, code]) => {
      const run = await shell(line, { input: JSON.stringify(card) })
      expect({ line, code: run.code, stderr: run.stderr }).toEqual({ line, code, stderr: '' })
    })
    await Promise.all(runs)
  })

  it(
    'fits a terminal that cannot redraw lines, or does not know its size',
    needs(pseudoTerminal),
    async () => {
      const address = await loggedIn()
      const environment = { HOME: path('home'), TERM: 'dumb', XDG_STATE_HOME: '' }
      const argv = [process.execPath, launcher, 'buyer', '--server', address, 'search']
      const terminal = openTerminal(argv, { environment, columns: 0 })
      await terminal.see(/ITEM +NAME +PRICE/)
      await terminal.close()
    },
  )
})
