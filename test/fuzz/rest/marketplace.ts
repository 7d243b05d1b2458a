/** Starts a small marketplace, attacks it, and checks that it survived. */
import { readFileSync } from 'node:fs'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { type FuzzReport, fuzzRest } from './attack.ts'

export type Attacked = {
  readonly report: FuzzReport
  /** Processes that stopped or restarted, and errors in their logs. */
  readonly damage: readonly string[]
}

export async function attackMarketplace(options: {
  readonly count: number
  readonly seed: number
  readonly basePort: number
  /** The flags of `./agora up` for the number of processes. */
  readonly flags: readonly string[]
}): Promise<Attacked> {
  const cluster = await startCluster({
    basePort: options.basePort,
    flags: options.flags,
    // Limits would keep most requests away from the code behind them.
    environment: {
      RATE_LIMIT_PER_SECOND: '0',
      RATE_LIMIT_ACCOUNTS: '0',
      RATE_LIMIT_FAILED_LOGINS: '0',
      RATE_LIMIT_FAILED_PURCHASES: '0',
      ARGON2_MEMORY_KIB: '64',
      ARGON2_ITERATIONS: '1',
    },
  })
  try {
    const before = pidsOf(cluster)
    const { sellers, buyers } = cluster.report
    const report = await fuzzRest({ sellers, buyers, count: options.count, seed: options.seed })
    const after = pidsOf(cluster)
    const lost = [...before].filter(([name, pid]) => after.get(name) !== pid || !isAlive(pid))
    return {
      report,
      damage: [...lost.map(([name]) => `${name} stopped or restarted`), ...bugsIn(cluster)],
    }
  } finally {
    await cluster.remove()
  }
}

function pidsOf(cluster: TestCluster): Map<string, number | undefined> {
  return new Map(cluster.processes().map(({ name, pid }) => [name, pid]))
}

function isAlive(pid: number | undefined): boolean {
  try {
    return pid !== undefined && process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Errors in the logs. No request should cause one. */
function bugsIn(cluster: TestCluster): string[] {
  return cluster.processes().flatMap(({ name }) =>
    readFileSync(cluster.directory.logPath(name), 'utf8')
      .split('\n')
      .filter((line) => /^\{"level":[56]0,/.test(line))
      .map((line) => `${name} logged ${line.slice(0, 600)}`),
  )
}
