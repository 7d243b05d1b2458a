/**
 * What deploy.sh does on which machine, and in which order. Here the machines are folders, and
 * bootstrap.sh only notes its steps. test/system/deploy/ runs the real one.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { linux, needs, program } from '../../platform/testing/needs.ts'

/**
 * A machine fails the step that its file `fails` names, and its file `standing` has what it says.
 * `plans` has the steps of the next plans (see plan.test.ts for the real ones), a plan in each line.
 */
const programs = {
  'bin/sleep': '',
  'bin/sudo': 'shift; [ "$1" != -u ] || shift 2; exec "$@"',
  'bin/ssh': `
    while [ "$1" = -o ]; do shift 2; done
    [ "$1" != dead ] || { echo No route to host >&2; exit 255; }
    ! rm "$FOLDER/$1/fails-once" 2>/dev/null || exit 255
    [ "$2" != 'sudo -n sh -e' ] || exec < <(sed "s|/HOME|$FOLDER/$1|g")
    MACHINE=$1 exec sh -c "$(echo "$2" | sed "s|/HOME|$FOLDER/$1|g")"`,
  'bin/agora': 'echo "$MACHINE agora $*" >>"$FOLDER/steps"',
  'project/deploy/cloudlab/bootstrap.sh': `
    echo "$MACHINE $*" >>"$FOLDER/steps"
    cd "$AGORA_HOME"
    for step in "$@"; do
      step=$(cut -d : -f 1 <<<"$step")
      ! grep -qsx "$step" fails || { echo "/HOME/hosts.wanted, line 1: no $step"; exit 1; }
      case $step in
        build) mkdir -p node.next/bin && cp "$FOLDER/bin/planner" node.next/bin/node ;;
        check) rm hosts.wanted ;;
        standing) cat standing 2>/dev/null || echo standing working ;;
        handover) [ ! -e data/payment/ledger.jsonl ] || mv data/payment/ledger.jsonl{,.leaving} ;;
        switch)
          [ ! -e hosts.next ] || mv hosts.next hosts
          ln -sfn "$(readlink -f "$(dirname "$0")/../..")" project
          cp "$FOLDER/bin/agora" . ;;
      esac
    done`,
  'bin/planner': `
    cat >"$FOLDER/survey"
    head -n 1 "$FOLDER/plans" | tr ';' '\\n' && sed -i 1d "$FOLDER/plans"
    for file in hosts former; do
      awk '$2 ~ /-/ { print "machine", $3 ? $3 : $1, $2; print "present", $0; print "next", $0 }' \\
        "$FOLDER/$file" | tr -d '\\r'
    done`,
}
const sourced = ['survey', 'change', 'roll'].map((name) => `change/${name}.sh`)
const scripts = ['adopt.sh', 'deploy.sh', 'machines.sh', ...sourced]
const hosts = 'a buyer-0\nb customers-0\nc products-0\n'

let folder = ''
const at = (name: string): string => join(folder, name)
const read = (name: string): string => fs.readFileSync(at(name), 'utf8')

function write(name: string, text: string): void {
  fs.mkdirSync(dirname(at(name)), { recursive: true })
  fs.writeFileSync(at(name), text, { mode: 0o755 })
}

function commit(): void {
  const git = 'git -c user.name=A -c user.email=a@example -c commit.gpgsign=false'
  const script = `git init -q && git add . && ${git} commit -q --allow-empty -m next`
  execFileSync('sh', ['-c', script], { cwd: at('project') })
}

const deploy = (...words: string[]) => run('deploy.sh', words)

function run(script: string, words: readonly string[], env = {}) {
  write('steps', '')
  const PATH = `${at('bin')}:${process.env.PATH}`
  const { status, stdout, stderr } = spawnSync(
    at(`project/deploy/cloudlab/${script}`),
    [at('hosts'), ...words],
    {
      env: { ...process.env, ...env, PATH, FOLDER: folder, AGORA_HOME: '/HOME' },
      encoding: 'utf8',
    },
  )
  const steps = read('steps')
  return { status, stdout, stderr, steps, inTurn: steps.match(/^\w+(?= switch services$)/gm) ?? [] }
}

const refused = (why: string) => ({ status: 1, stderr: expect.stringContaining(why), steps: '' })

describe('deploy.sh, on a marketplace that it has set up', needs(linux, program('git')), () => {
  let top = ''
  const copy = (from: string, to: string) => execFileSync('cp', ['-a', from, to], { cwd: top })

  beforeAll(() => {
    top = fs.mkdtempSync(join(tmpdir(), 'agora-deploy-'))
    folder = join(top, 'machines')
    for (const [name, text] of Object.entries(programs)) write(name, `#!/bin/bash\n${text}\n`)
    for (const name of scripts) {
      write(
        `project/deploy/cloudlab/${name}`,
        fs.readFileSync(new URL(name, import.meta.url), 'utf8'),
      )
    }
    for (const name of ['plans', 'former']) write(name, '')
    commit()
    write('hosts', hosts)
    expect(deploy().status).toBe(0)
    copy('machines', 'as set up')
  })
  beforeEach(() => {
    fs.rmSync(folder, { recursive: true })
    copy('as set up', 'machines')
  })
  afterAll(() => fs.rmSync(top, { recursive: true }))

  it('upgrades replicas first, and removes the old version', () => {
    commit()
    expect(deploy()).toMatchObject({ status: 0, inTurn: ['b', 'c', 'a'] })
    expect(fs.readdirSync(at('a/versions'))).toHaveLength(1)
    expect(fs.existsSync(at('a/project/deploy'))).toBe(true)
  })

  /** Those that have the new settings, and those that have the new version. */
  const changed = (before: string): string[] => [
    [...'abc'].filter((name) => read(`${name}/hosts`).includes('LOG_LEVEL')).join(''),
    [...'abc'].filter((name) => !fs.readlinkSync(at(`${name}/project`)).endsWith(before)).join(''),
  ]
  const change = (): string => {
    commit()
    write('hosts', `${hosts}LOG_LEVEL=debug\n`)
    return basename(fs.readlinkSync(at('a/project')))
  }

  it.each(['build', 'check', 'admit'])('changes no machine if one fails its %s', (step) => {
    const before = change()
    write('c/fails', step)
    const { status, stderr } = deploy()
    expect([status, ...changed(before)]).toEqual([1, '', ''])
    expect(stderr).toContain(`products-0: ${at('hosts')}, line 1: no ${step}`)
    expect(stderr).toContain('It failed on products-0 (c).')
  })

  it.each([
    ['turn', 'b', 'again.\nNo further machine was changed. To take back'],
    ['back', 'bc', 'deploy the former'],
  ])(
    'leaves later machines alone if one fails its step %s, and goes back',
    (step, reached, why) => {
      const before = change()
      write('c/fails', step)
      expect(deploy()).toMatchObject({ status: 1, stderr: expect.stringContaining(why) })
      expect(changed(before)).toEqual([reached, reached])
      fs.rmSync(at('c/fails'))
      write('hosts', hosts)
      expect(deploy().status).toBe(0)
      expect(changed(before)).toEqual(['', 'abc'])
    },
  )

  it('begins with machines that run nothing, and then with broken ones', () => {
    write('hosts', `${hosts}d seller-0\n`)
    write('d/standing', 'standing idle')
    write('a/standing', 'standing broken')
    write('c/standing', 'standing blocked')
    const { status, inTurn, steps } = deploy()
    expect([status, ...inTurn]).toEqual([0, 'd', 'a', 'c', 'b'])
    expect(steps.match(/^\w(?= node:next turn:)/gm)).toEqual(['a', 'c', 'b'])
  })

  it('restarts nothing if a machine does not say what works', () => {
    write('b/standing', '')
    expect(deploy()).toMatchObject({ status: 1, steps: expect.not.stringContaining('services') })
  })

  it('gives a new machine the secret of the others, and lets no other user read it', () => {
    for (const machine of 'abc') write(`${machine}/data/cluster-secret`, 'made by CloudLab')
    write('hosts', `${hosts}10.0.0.4 buyer-1 d\r\n`)
    expect(deploy().status).toBe(0)
    expect(read('d/data/cluster-secret')).toBe('made by CloudLab')
    for (const name of ['d/data/cluster-secret', 'd/hosts']) {
      expect(fs.statSync(at(name)).mode & 0o077).toBe(0)
    }
  })

  it('gives the mail server and the keys of Stripe and the bucket only to those who use them', () => {
    const mail = "SMTP_URL='smtps://me:made-up@mail.example'\r\nexport MAIL_FROM=a@shop.example\n"
    const stripe =
      'PAYMENT_PROVIDER=stripe\nSTRIPE_SECRET_KEY=sk_test_madeUp123\nSTRIPE_MARKETPLACE=shop\n' +
      'STRIPE_API_URL=http://127.0.0.1:1\n'
    const bucket = 'PICTURES_S3_ACCESS_KEY=me\nPICTURES_S3_SECRET_KEY=made-up\n'
    write('hosts', `${mail}${stripe}${bucket}${hosts}`)
    expect(deploy().status).toBe(0)
    expect(read('a/hosts')).toBe(`${mail}${stripe}\n\n${hosts}`)
    expect(read('b/hosts')).toBe(`\r\n\n\n\n\n\n\n\n${hosts}`)
    expect(read('c/hosts')).toBe(`\r\n\n\n\n\n\n${bucket}${hosts}`)
  })

  it('upgrades all products groups before the servers', () => {
    write('hosts', `${hosts}d products2-0\n`)
    expect(deploy()).toMatchObject({ status: 0, inTurn: ['b', 'c', 'd', 'a'] })
  })

  it('adds a products group only to a marketplace that is stopped, and removes none', () => {
    write('hosts', `${hosts}d products2-0\n`)
    write('a/environment', "PRODUCT_DBS='0-c:6180'\n")
    write('a/started/buyers', '')
    expect(deploy()).toMatchObject(refused('stop the marketplace first'))
    write('hosts', hosts)
    write('b/environment', "PRODUCT_GROUPS='2'\n")
    write('b/data/customers-0/file', '')
    expect(deploy()).toMatchObject(refused('You cannot remove a group'))
  })

  it('only shows its plan, for which it finds the machines that have left', () => {
    write('a/hosts', `${hosts}10.0.0.9 seller-0 dead\n`)
    write('b/data/customers-0/postgres', '')
    write('hosts', hosts.replace('b ', 'd '))
    write('b/fails-once', '')
    write('plans', 'step one;step two;gone 10.0.0.9\n')
    const stdout = expect.stringMatching(/1\. one\n +2\. two\n10.0.0.9 is not reached/)
    const planned = run('deploy.sh', ['plan'], { AGORA_LOST: 'dead' })
    expect(planned).toMatchObject({ status: 0, stdout })
    const checked = [...'abc'].map((name) => `${name} node:next build check`)
    expect(planned.steps.trim().split('\n').sort()).toEqual(checked)
    expect(read('survey')).toMatch(/^machine b b\nidentity .*\nfile customers-0\/postgres$/m)
    expect(read('survey')).toMatch(/^machine 10.0.0.9 dead\n\ngiven-up\n/m)
    expect(fs.existsSync(at('d'))).toBe(false)
  })

  it('goes on after an interruption, and moves the ledger only after the service has stopped', () => {
    write('b/data/payment/ledger.jsonl', 'payments')
    write('hosts', hosts.replace('b ', 'd '))
    write('former', 'b customers-1\n')
    const [add, move] = ['step add;do agora d members add\n', 'step move;do ledger b d\n']
    write('plans', add.repeat(3))
    const stderr = expect.stringContaining('had no effect')
    expect(deploy()).toMatchObject({ status: 1, stderr, inTurn: [] })
    expect(read('a/hosts.now')).toContain('b customers-1')

    write('plans', move.repeat(2))
    expect(deploy()).toMatchObject({ status: 0, steps: expect.stringContaining('b handover') })
    expect(read('d/data/payment/ledger.jsonl')).toBe('payments')
    expect(fs.readdirSync(at('b/data/payment'))).toEqual(['ledger.jsonl.leaving'])
    expect([...'abcd'].filter((name) => fs.existsSync(at(`${name}/hosts.now`)))).toEqual(['b'])
  })

  it('upgrades after what is urgent and before other steps, without the dead', () => {
    write('a/started/buyers', '/HOME/versions/older\n')
    write('a/hosts.now', hosts)
    const urgent = 'step one;do agora b urgent;first urgent\n'
    const other = 'step two;do agora b other;gone dead;absent seller-1;absent payment\n'
    write('plans', urgent.repeat(2) + other.repeat(2))
    const { status, steps } = deploy()
    expect(status).toBe(0)
    expect(steps.match(/^.*(agora .*|turn.*)$/gm)?.slice(0, 5)).toEqual([
      'b agora urgent',
      ...[...'bca'].map((name) => `${name} node:next turn:seller-1,payment`),
      'b agora other',
    ])
  })

  it('takes over the data and the settings of ./agora up, but not in place of others', () => {
    write('my market/.env', "DATA_DIR='its data'\nBUYER_SERVERS=x:1\nCURRENCY=EUR\nITEMS_MAX=5\n")
    write('my market/its data/cluster.json', '{}')
    const adopt = () => run('adopt.sh', [at('my market')])
    expect(adopt()).toMatchObject(refused('has another marketplace'))
    write('hosts', 'd buyer-0\nITEMS_MAX=6')
    expect([adopt().status, adopt().status]).toEqual([0, 0])
    expect(read('hosts')).toBe('d buyer-0\nITEMS_MAX=6\nCURRENCY=EUR\n')
    expect(read('d/data/cluster.json')).toBe('{}')
  })

  it('gives the settings of .env the same meaning in the hosts file, and names those it leaves out', () => {
    const quoted = "MAIL_FROM= 'a#b@example'\n"
    write('market/.env', `\uFEFFPAYMENT_PROVIDER=stripe#live\r\n${quoted}ORDER_PORTALS=x:1\n`)
    write('market/.agora/cluster.json', '{}')
    write('hosts', 'd buyer-0\n')
    expect(run('adopt.sh', [at('nowhere')])).toMatchObject(refused('must be the first'))
    expect(run('adopt.sh', [at('market')]).stdout).toContain('Left out ORDER_PORTALS')
    expect(read('hosts')).toBe(`d buyer-0\nPAYMENT_PROVIDER=stripe\n${quoted}`)
  })

  it('changes nothing after a mistake', () => {
    expect(deploy('stpo')).toMatchObject(refused('does not know "stpo"'))
    write('hosts', `${hosts}dead buyer-1\n`)
    expect(deploy()).toMatchObject(refused('It failed on buyer-1 (dead).'))
    write('hosts', 'd buyer-0\ne customers-0\n')
    expect(deploy()).toMatchObject(refused('this would begin an empty one'))
    write('d/data/cluster-secret', 'of another marketplace')
    write('hosts', `${hosts}d buyer-1\n`)
    expect(deploy()).toMatchObject(refused('different marketplaces'))
  })
})
