/** ./agora completion in real shells: types lines and Tab, and reads the completed lines. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { openTerminal, pseudoTerminal } from '../../terminal.ts'
import { needs, program } from '../../../platform/testing/needs.ts'

const folder = folderForAll()

beforeAll(() => {
  for (const shell of ['bash', 'zsh', 'fish']) {
    const argv = [assetPath('dist/launcher/main.js'), 'completion', shell]
    const { status, stdout } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
    expect(status).toBe(0)
    writeFileSync(join(folder, shell), stdout)
  }
  mkdirSync(join(folder, 'data', 'logs'), { recursive: true })
  // The last one is from somebody else, in whose folder the user is.
  for (const name of ['products-0', 'payment', 'pay;id']) {
    writeFileSync(join(folder, 'data', 'logs', `${name}.log`), '')
  }
  writeFileSync(join(folder, 'card.json'), '')
  mkdirSync(join(folder, 'state', 'agora'), { recursive: true })
  for (const [name, ids] of Object.entries(seen)) {
    writeFileSync(join(folder, 'state', 'agora', `${name}.ids`), ids)
  }
})

/** Ids that the command lines have stored, by role and profile. */
const seen = {
  'buyer-default': 'item\t2-17\npurchase\tpA_b-1\nseller\t7\n',
  'buyer-x': 'item\t3-4\n',
  'seller-default': 'item\t5-6\ncategory\thome-and-garden\n',
}

/** The line before and after Tab. Exactly one word fits in each. */
const cases: readonly (readonly [string, string])[] = [
  ['./agora stat', './agora status '],
  ['./agora buyer accept', './agora buyer accept-prices '],
  ['./agora buyer --profile x --json sea', './agora buyer --profile x --json search '],
  ['./agora buyer --server shop:5020 sea', './agora buyer --server shop:5020 search '],
  ['./agora buyer search --cond', './agora buyer search --condition '],
  ['./agora seller put x --condition n', './agora seller put x --condition new '],
  ['./agora buyer feedback 2-17 u', './agora buyer feedback 2-17 up '],
  ['./agora members products rep', './agora members products replace '],
  ['./agora por', './agora portal '],
  ['./agora up --por', './agora up --portals '],
  ['./agora consortium rev', './agora consortium revoke '],
  ['./agora help sell', './agora help seller '],
  ['./agora kill pa', './agora kill payment '],
  ['./agora buyer buy --card-file car', './agora buyer buy --card-file card.json '],
  ['./agora completion z', './agora completion zsh '],
  ['./agora buyer add ', './agora buyer add 2-17 '],
  ['./agora buyer --profile x add ', './agora buyer --profile x add 3-4 '],
  ['./agora buyer purchase p', './agora buyer purchase pA_b-1 '],
  ['./agora buyer rating ', './agora buyer rating 7 '],
  ['./agora seller price 5', './agora seller price 5-6 '],
  ['./agora seller put x --category Ho', './agora seller put x --category Home-and-garden '],
]

/** Types each line and Tab. Then Ctrl-T, bound by `setUp`, makes the shell print its line. */
async function complete(command: readonly string[], setUp: string): Promise<void> {
  const environment = {
    DATA_DIR: join(folder, 'data'),
    XDG_STATE_HOME: join(folder, 'state'),
    HISTFILE: '/dev/null',
  }
  const terminal = openTerminal(command, { environment })
  try {
    // Printed in two parts, so that the echo of this command does not match.
    writeFileSync(join(folder, 'setup'), `${setUp}\nprintf '%s%s\\n' rea dy\n`)
    terminal.type(`cd '${folder}'; source ./setup\r`)
    await terminal.see('ready')
    for (const [typed, completed] of cases) {
      terminal.type(`${typed}\t\u0014`)
      await terminal.see(`<${completed}>`)
      // Ctrl-U deletes the line.
      terminal.type('\u0015')
    }
  } finally {
    await terminal.close()
  }
}

describe('completion in a shell', () => {
  it('bash', needs(pseudoTerminal, program('bash')), async () => {
    const bind = String.raw`bind -x '"\C-t": printf "<%s>\n" "$READLINE_LINE"'`
    await complete(['bash', '--norc', '--noprofile', '-i'], `${bind}\nsource ./bash`)
  })

  it('zsh', needs(pseudoTerminal, program('zsh')), async () => {
    const load = 'autoload -U compinit; compinit -u -d ./dump; source ./zsh'
    const bind = `show() { print -r -- "<$BUFFER>" }; zle -N show; bindkey '^T' show`
    await complete(['zsh', '-f', '-i'], `${load}\n${bind}`)
  })

  it('fish', needs(program('fish')), () => {
    // fish can complete without a terminal.
    for (const [typed, completed] of cases) {
      const script = `cd '${folder}'; source ${join(folder, 'fish')}; complete -C '${typed}'`
      const { stdout } = spawnSync('fish', ['--no-config', '-c', script], {
        encoding: 'utf8',
        env: {
          ...process.env,
          DATA_DIR: join(folder, 'data'),
          XDG_STATE_HOME: join(folder, 'state'),
          HOME: folder,
        },
      })
      const words = stdout.split('\n').flatMap((line) => line.split('\t').slice(0, 1))
      const expected = completed.trim().split(' ').at(-1)
      expect(
        words.filter((word) => word !== ''),
        typed,
      ).toEqual([expected])
    }
  })

  it('keeps the commands out of the scripts, so that a saved one gets those of later versions', () => {
    for (const shell of ['bash', 'zsh', 'fish']) {
      const script = readFileSync(join(folder, shell), 'utf8')
      expect(script.replace(process.execPath, '').length).toBeLessThan(1_000)
    }
  })

  it('offers the present commands to a script of a release, which passes its own', () => {
    const tree = { name: 'agora', description: '', flags: [], operands: [], commands: [] }
    const argument = Buffer.from(JSON.stringify(tree)).toString('base64url')
    const argv = [assetPath('dist/launcher/completion/complete.js'), argument, 'p']
    const { stdout } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
    expect(stdout.match(/^[\w-]+/gm)).toEqual([
      'portal',
      'payouts',
      'payment-problems',
      'payment-key',
      'pause',
    ])
  })

  it('refuses unknown shells', () => {
    const argv = [assetPath('dist/launcher/main.js'), 'completion', 'tcsh']
    const { status, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
    expect(status).toBe(2)
    expect(stderr).toContain('bash, zsh, fish')
  })
})
