/** A folder in which a user types commands, and the repository from which Agora is installed there. */
import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { assetPath, packageRoot } from '../../../platform/assets.ts'
import type { AgoraRun } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { seldom, until } from '../../../platform/until.ts'

export type Shell = {
  readonly env: NodeJS.ProcessEnv
  readonly uid?: number
  readonly gid?: number
}

const smallCluster = '--customers 1 --products 1 --sellers 1 --buyers 1'

export class Folder {
  readonly path: string
  readonly #shell: Shell
  #up: ChildProcess | undefined

  constructor(path: string, shell: Shell) {
    this.path = path
    this.#shell = shell
    mkdirSync(path, { recursive: true })
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.path, name), text)
  }

  /** Does not block this process, which is also the registry. */
  try(command: string): Promise<AgoraRun> {
    return new Promise((resolve) => {
      const options = { ...this.#shell, cwd: this.path }
      const child = execFile('sh', ['-c', command], options, (_, stdout, stderr) =>
        resolve({ status: child.exitCode ?? -1, stdout, stderr }),
      )
      child.stdin?.end()
    })
  }

  /** Resolves with the standard output. Rejects if the command fails. */
  async run(command: string): Promise<string> {
    const { status, stdout, stderr } = await this.try(command)
    if (status !== 0) throw new Error(`${command} has ended with ${status}:\n${stdout}${stderr}`)
    return stdout
  }

  /** Starts a small marketplace with this `up` command. */
  async start(up: string): Promise<ReadyReport & { readonly said: string }> {
    const readyFile = join(this.path, 'ready.json')
    const command = `${up} ${smallCluster} --ready-file ready.json`
    const child = spawn('sh', ['-c', command], { ...this.#shell, cwd: this.path })
    this.#up = child
    let said = ''
    child.stderr.on('data', (text) => {
      said += text
    })
    await until(() => said.includes('Ctrl-C stops') || child.exitCode !== null, command, seldom)
    if (!existsSync(readyFile)) throw new Error(`${command} has failed:\n${said}`)
    return { ...JSON.parse(readFileSync(readyFile, 'utf8')), said }
  }

  /** With `down`, because npx passes no signal on to what its shell has started. */
  async stop(): Promise<void> {
    const up = this.#up
    if (up === undefined) return
    this.#up = undefined
    const ended = up.exitCode === null ? once(up, 'exit') : undefined
    await this.run('agora down --purge')
    await ended
  }

  /** The change time moves with each write, and that of a folder with each new or deleted file. */
  filesOf(name: string): Record<string, number> {
    const top = join(this.path, name)
    const paths = ['.', ...readdirSync(top, { recursive: true, encoding: 'utf8' })]
    return Object.fromEntries(paths.map((path) => [path, lstatSync(join(top, path)).ctimeMs]))
  }
}

/** Makes a repository of the working tree as it is now, with nothing installed. Returns its commit. */
export function commitWorkingTree(to: string): string {
  const git = (cwd: string, words: string): string =>
    execFileSync('git', words.split(' '), { cwd, encoding: 'utf8' })
  const files = git(packageRoot, 'ls-files -z --cached --others --exclude-standard').split('\0')
  for (const file of files) {
    if (file !== '' && existsSync(assetPath(file))) cpSync(assetPath(file), join(to, file))
  }
  const author = '-c user.name=test -c user.email=test@example.com -c commit.gpgSign=false'
  // Neither the commit nor a clone of it spends time on saving space.
  const plain = ['config core.compression 0', 'config pack.window 0']
  for (const words of ['init', ...plain, 'add .', `${author} commit --no-verify -m tree`]) {
    git(to, `-c init.defaultBranch=main ${words}`)
  }
  return git(to, 'rev-parse HEAD').trim()
}
