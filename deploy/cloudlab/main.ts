/** What bootstrap.sh needs to know about the cluster. Prints it to standard output. */
import process from 'node:process'
import { ClusterDirectory } from '../../cluster/directory.ts'
import type { ClusterConfig } from '../../cluster/config.ts'
import { planCluster } from '../../cluster/plan.ts'
import { isThisMachine, onThisMachine } from '../../cluster/start/ports.ts'
import { waitUntilReady } from '../../cluster/processes/readiness.ts'
import { rollingObstacle } from '../../cluster/control/rolling-obstacle.ts'
import { messageOf } from '../../common/errors.ts'
import { ConfigError } from '../../platform/config-reader.ts'
import { readOrEmpty } from '../../platform/missing-files.ts'
import { write } from '../../platform/terminal/style.ts'
import { RefusedFile, readText } from '../../platform/text-file.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { clusterSettings } from './cluster-settings.ts'
import { configOf, environmentFile } from './environment.ts'
import { type HostsFile, parseHosts } from './hosts-file.ts'
import { hostsFromManifest } from './manifest.ts'

/** All machines of an experiment start within this time, or CloudLab gives up. */
const readyTimeoutMs = 30 * 60_000

type Command = (text: string, path: string) => string | Promise<string>

const commands: Readonly<Record<string, Command>> = {
  /** From a manifest: a hosts file. */
  hosts: hostsFromManifest,
  /** From a hosts file, and the file that this has made before: the settings of all machines. */
  environment: (text, path) => environmentFile(text, path, readOrEmpty(process.argv[4] ?? '')),
  /** From a hosts file: the groups that have processes on this machine. */
  groups: async (text, path) => await groupsHere(parseHosts(text, path)),
  /** From a hosts file: fails if what runs cannot be upgraded machine by machine. */
  rolling: async (text, path) => await rolling(parseHosts(text, path)),
  /** From a hosts file: waits until the processes of this machine are ready. */
  ready: async (text, path) => await ready(parseHosts(text, path)),
}

async function groupsHere({ hosts }: HostsFile): Promise<string> {
  const areHere = await Promise.all(
    hosts.map(({ address }) => isThisMachine(address.replace(/^\[|\]$/g, ''))),
  )
  const groups = new Set(hosts.filter((_, index) => areHere[index]).map(({ group }) => group))
  if (groups.size > 0) return [...groups].map((group) => `${group}\n`).join('')
  throw new UsageError('No address in the hosts file belongs to this machine.')
}

function configWithSecret(file: HostsFile): ClusterConfig {
  const secret = new ClusterDirectory(process.env.DATA_DIR ?? '').readSecret()
  return configOf(clusterSettings(file), secret ?? '')
}

async function rolling(file: HostsFile): Promise<string> {
  const stopAndStart = 'deploy.sh HOSTS stop, and then deploy.sh HOSTS'
  const obstacle = await rollingObstacle(configWithSecret(file), stopAndStart)
  if (obstacle === undefined) return ''
  throw new UsageError(obstacle)
}

/** A machine without processes waits for all others: whoever uses it needs the whole cluster. */
async function ready(file: HostsFile): Promise<string> {
  const plans = planCluster(configWithSecret(file))
  const here = await onThisMachine(plans)
  const notReady = await waitUntilReady(here.length > 0 ? here : plans, {
    timeoutMs: readyTimeoutMs,
    signal: new AbortController().signal,
    onReady: ({ name }) => write('stdout', `${name} is ready.\n`),
    onSlow: ({ name }, reason) => write('stdout', `${name} is not ready yet: ${reason}\n`),
  })
  const [first] = notReady
  if (first === undefined) return ''
  throw new UsageError(`${first.plan.name} is not ready: ${first.reason}`)
}

const [, , name = '', path = ''] = process.argv
try {
  const command = commands[name]
  if (command === undefined || path === '') {
    throw new UsageError(`Usage: main.js ${Object.keys(commands).join('|')} FILE`)
  }
  write('stdout', await command(readText(path), path))
} catch (error) {
  const isInput = [UsageError, ConfigError, RefusedFile].some((kind) => error instanceof kind)
  if (!isInput && !('syscall' in Object(error))) throw error
  say(messageOf(error))
  process.exitCode = 2
}
