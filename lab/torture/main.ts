/**
 * `./agora torture`: starts a marketplace, tortures it (run.ts), and reports. With --plant it first
 * starts itself again in an edited copy of the project, and with --hosts in a network namespace.
 */
import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { namespacesOf } from '../bench/namespaces.ts'
import { assetPath, isPackage } from '../../platform/assets.ts'
import type { TortureCluster } from './cluster/cluster.ts'
import { layouts, withProductGroups } from './cluster/layout.ts'
import { moveLogs } from './cluster/logs.ts'
import { startMachines } from './cluster/machines.ts'
import { missingForHosts, runInside, stopSignals } from './cluster/namespaces.ts'
import { startOnOneMachine } from './cluster/one-machine.ts'
import { missingForPatroni } from './cluster/patroni.ts'
import { startOnPatroni } from './cluster/patroni-cluster.ts'
import { ignoreUsersSettings, nodeOptionsWith, tortureSettings } from './cluster/settings.ts'
import { commandOf, type Flags, parseFlags } from './command-line.ts'
import { changesOfMembers, kindNames, kindsAnywhere } from './faults/kinds.ts'
import { type Growth, growthMachines, startGrowth } from './growth/growth.ts'
import { runWithBug } from './planted.ts'
import { findingsOf, terminalReport, writeReports } from './report/report.ts'
import { Torture } from './run.ts'
import { soakSettings } from './soak/soak.ts'

const exitCodes = { nothingFound: 0, wrong: 1, cannotRun: 2, stopped: 130 }

/** Resolves with the exit code. The caller must exit, because clients may still be at work. */
export async function runTorture(words: readonly string[]): Promise<number> {
  const flags = parseFlags(words)
  ignoreUsersSettings()
  const obstacle = whyNot(flags)
  if (obstacle !== undefined) {
    console.error(obstacle)
    return exitCodes.cannotRun
  }
  const again = ['torture', ...words, '--seed', String(flags.seed)]
  if (flags.plant !== undefined && !flags.planted) {
    console.log(`Planting the bug ${flags.plant} in a copy of the project ...`)
    return await runWithBug(flags.plant, [...again, '--planted'])
  }
  if (flags.hosts !== undefined && flags.inside === undefined) {
    const agora = [process.execPath, assetPath('dist/launcher/main.js')]
    return await runInside(machinesOf(flags), [...agora, ...again])
  }
  return await torture(flags, commandOf(words, flags))
}

/** With that of the clients. */
function machinesOf({ grow, hosts = 'small' }: Flags): number {
  return grow ? growthMachines + 1 : layouts[hosts].length
}

function whyNot(flags: Flags): string | undefined {
  const { hosts, patroni, faults = [], plant, soak, grow, from } = flags
  if (from !== undefined && !grow) return '--from needs --grow.'
  if (from !== undefined && !existsSync(join(from, 'dist/launcher/main.js'))) {
    return `${from} has no built Agora. Run npm ci and npm run build there.`
  }
  const changes = faults.filter((name) => changesOfMembers.includes(name))
  if (grow && changes.length > 0) {
    return `--grow changes the members itself. Leave out these faults: ${changes.join(', ')}.`
  }
  if (plant !== undefined && isPackage) return '--plant edits the sources, so it needs a clone.'
  if (hosts !== undefined) {
    const missing = missingForHosts()
    if (grow) return missing && `--grow needs ${missing}.`
    return missing && `--hosts needs ${missing}. Without --hosts, fewer things fail.`
  }
  const impossible = faults.filter((name) => !kindsAnywhere.includes(name))
  if (impossible.length > 0) return `These faults need --hosts: ${impossible.join(', ')}.`
  if (plant === 'not-durable') return 'Only a power cut shows this bug, and that needs --hosts.'
  if (soak && process.platform !== 'linux') return '--soak needs Linux.'
  const missing = patroni === undefined ? undefined : missingForPatroni()
  return missing && `--patroni needs ${missing}.`
}

async function torture(flags: Flags, command: string): Promise<number> {
  const { seed, hosts, out } = flags
  const place = hosts === undefined ? 'one machine' : `${machinesOf(flags)} machines`
  let isStopped = false
  const stopped = new Promise<void>((resolve) => {
    for (const name of stopSignals) process.on(name, () => resolve())
  }).then(() => {
    isStopped = true
    console.log('Stopping ...')
  })
  console.log(`Seed ${seed}. Starting a marketplace on ${place}, and a small one beside it ...`)
  if (hosts === undefined && !flags.patroni && !flags.soak) {
    const missing = kindNames.filter((name) => !kindsAnywhere.includes(name))
    console.log(`NOT TRIED without --hosts: ${missing.join(', ')}.`)
  }
  const started = await start(flags).catch((error: Error) => {
    if (!isStopped) console.error(error.message)
  })
  if (!started) return isStopped ? exitCodes.stopped : exitCodes.cannotRun
  const { cluster, growth } = started
  try {
    if (isStopped) return exitCodes.stopped
    const trial = new Torture(cluster, flags, growth)
    const everybody = await Promise.race([trial.gather(), stopped]).catch((error: Error) => {
      if (!isStopped) console.error(`The clients cannot begin: ${error.message}`)
    })
    if (!everybody) return isStopped ? exitCodes.stopped : exitCodes.cannotRun
    console.log(
      flags.soak ? 'The soak begins.' : 'Trading begins. Each fault is printed when it ends.',
    )
    const run = await trial.run(everybody, stopped)
    const isWrong = findingsOf(run).length > 0
    await writeReports(run, { seed, place, command }, out)
    if (isWrong || flags.keepLogs) {
      const logs = join(out, `logs-${new Date().toISOString().slice(0, 19).replaceAll(':', '')}`)
      cluster.saveLogs(logs)
      moveLogs(cluster.neighbour.report.dataDir, join(logs, 'neighbour'))
    }
    console.log(`\n${terminalReport(run, { seed, place, command }, out)}`)
    if (isWrong) return exitCodes.wrong
    return run.isComplete ? exitCodes.nothingFound : exitCodes.stopped
  } finally {
    await cluster.remove()
  }
}

async function start(flags: Flags): Promise<{ cluster: TortureCluster; growth?: Growth }> {
  const { hosts, inside, patroni, soak, currency, productGroups } = flags
  if (soak) process.env.NODE_OPTIONS = nodeOptionsWith('lab/torture/soak/collect-garbage.mjs')
  const settings = { ...tortureSettings, CURRENCY: currency, ...(soak && soakSettings) }
  if (patroni !== undefined) return { cluster: await startOnPatroni(patroni, settings) }
  if (hosts === undefined || inside === undefined) {
    const PRODUCT_GROUPS = String(productGroups)
    return { cluster: await startOnOneMachine({ ...settings, PRODUCT_GROUPS }) }
  }
  const place = { namespaces: namespacesOf(basename(inside), machinesOf(flags)), folder: inside }
  if (flags.grow) {
    const growth = await startGrowth(place, settings, flags)
    return { cluster: growth.cluster, growth }
  }
  const layout = withProductGroups(layouts[hosts], productGroups)
  return { cluster: await startMachines(place, layout, settings) }
}
