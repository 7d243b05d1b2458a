/**
 * What deploy.sh does on which machine, and in which order. Here the machines are folders, and
 * bootstrap.sh only notes its steps. torture runs the real one.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { linux, needs, program } from '../../platform/testing/needs.ts'

/**
 * `status-codes` has the exit codes of the next calls of `./agora status`. After those, it is 0.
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
  'bin/agora': `
    [ "$1" = status ] || { echo "$MACHINE agora $*" >>"$FOLDER/steps" && exit; }
    awk '{ print $2, $1, "-", "ready" }' "$FOLDER/hosts"
    [ "$*" != 'status -o json' ] || cat "$FOLDER/status.json" 2>/dev/null
    code=$(head -n 1 "$FOLDER/status-codes") && sed -i 1d "$FOLDER/status-codes"
    exit $((code))`,
  'project/deploy/cloudlab/bootstrap.sh': `
    echo "$MACHINE $*" >>"$FOLDER/steps"
    [ "$1" != rolling ] || [ ! -e "$FOLDER/too-old" ] || exit 1
    [ "$1" != handover ] || mv "$AGORA_HOME"/data/payment/ledger.jsonl{,.leaving} 2>/dev/null
    [ "$1 $2" = 'node project' ] || exit 0
    [ ! -e "$AGORA_HOME/offline" ] || exit 1
    ln -sfn "$(readlink -f "$(dirname "$0")/../..")" "$AGORA_HOME/project"
    cp "$FOLDER/bin/agora" "$AGORA_HOME"
    mkdir -p "$AGORA_HOME/node/bin" && cp "$FOLDER/bin/planner" "$AGORA_HOME/node/bin/node"`,
  'bin/planner': `
    cat >"$FOLDER/survey"
    head -n 1 "$FOLDER/plans" | tr ';' '\\n' && sed -i 1d "$FOLDER/plans"
    for file in hosts former; do
      awk '$2 ~ /-/ { print "machine", $3 ? $3 : $1, $2; print "present", $0; print "next", $0 }' \\
        "$FOLDER/$file" | tr -d '\\r'
    done`,
}
const scripts = ['adopt.sh', 'deploy.sh', 'machines.sh', 'change/survey.sh', 'change/change.sh']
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
  return { status, stdout, stderr, steps, inTurn: steps.match(/^\w+(?= services$)/gm) ?? [] }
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
    write('status-codes', '15\n15\n15\n')
    expect(deploy()).toMatchObject({ status: 0, inTurn: [] })
    copy('machines', 'as set up')
  })
  beforeEach(() => {
    fs.rmSync(folder, { recursive: true })
    copy('as set up', 'machines')
  })
  afterAll(() => fs.rmSync(top, { recursive: true }))

  it('upgrades replicas first, also during an election, and removes the old version', () => {
    commit()
    write('status-codes', '1\n')
    expect(deploy()).toMatchObject({ status: 0, inTurn: ['b', 'c', 'a'] })
    expect(fs.readdirSync(at('a/versions'))).toHaveLength(1)
    expect(fs.existsSync(at('a/project/deploy'))).toBe(true)
  })

  it('restarts no further machine while something does not work', () => {
    write('status-codes', '0\n0\n0\n16\n')
    expect(deploy()).toMatchObject({ status: 1, inTurn: ['b'] })
  })

  it('restarts nothing if what runs is too old, until it was stopped', () => {
    write('too-old', '')
    expect(deploy()).toMatchObject({ status: 1, steps: expect.not.stringContaining('services') })
    write('status-codes', '15\n15\n15\n')
    expect(deploy()).toMatchObject({ status: 0, steps: expect.stringContaining('services ready') })
  })

  it('restarts nothing if it cannot find out what works', () => {
    write('bin/agora', '#!/bin/sh\nexit 1\n')
    expect(deploy()).toMatchObject({ status: 1, steps: expect.not.stringContaining('services') })
  })

  it('keeps the old version where the new one cannot be built', () => {
    const before = fs.realpathSync(at('b/project'))
    commit()
    write('b/offline', '')
    const stderr = expect.stringContaining('It failed on customers-0 (b).')
    expect(deploy()).toMatchObject({ status: 1, stderr, inTurn: [] })
    expect(fs.realpathSync(at('b/project'))).toBe(before)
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

  it('upgrades all products groups before the servers, in turn even while one is down', () => {
    write('hosts', `${hosts}d products2-0\n`)
    const writable = { 'customers-0': true, 'products-0': false, 'products2-0': true }
    const status = Object.entries(writable).map(([name, writable]) => ({
      name,
      replication: { writable },
    }))
    write('status.json', JSON.stringify(status))
    write('status-codes', '1\n1\n1\n')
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
    expect(planned).toMatchObject({ status: 0, stdout, steps: 'a node build\n' })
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
    expect(steps.match(/^.*(agora .*|without.*|b services)$/gm)?.slice(0, 6)).toEqual([
      'b agora urgent',
      'c without:seller-1,payment',
      'b services',
      'c without:seller-1,payment',
      'c without:seller-1,payment',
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
