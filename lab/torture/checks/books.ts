/** Runs `./agora audit` in both marketplaces, as their operators would. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { AuditReport } from '../../../operations/audit/audit.ts'
import { addsUpAtRest } from '../../../operations/audit/equation.ts'
import type { TortureCluster } from '../cluster/cluster.ts'

export type AuditedBooks = {
  /** Of our marketplace. */
  readonly covered: AuditReport['covered']
  readonly money?: AuditReport['money']
  /** All processes run, so whatever keeps being skipped counts as wrong, too. */
  readonly wrong: readonly string[]
}

/** On a busy machine, a member may be between two views. It is back sooner than this. */
const answersWithinMs = 120_000

export async function auditBooks({ operator, neighbour }: TortureCluster): Promise<AuditedBooks> {
  const theirs = await wholeAudit(async () => {
    const { stdout, stderr } = await neighbour.agoraMeanwhile(['audit', '--json'])
    return stdout + stderr
  })
  const ours = await wholeAudit(async () => (await operator.agora('audit --json')).said)
  const atNeighbour = theirs.wrong.map((sentence) => `At the neighbour: ${sentence}`)
  return { ...ours, wrong: [...ours.wrong, ...atNeighbour] }
}

/** `run` resolves with what the command has printed. */
async function wholeAudit(run: () => Promise<string>): Promise<AuditedBooks> {
  for (const giveUpAtMs = performance.now() + answersWithinMs; ; await sleep(2_000)) {
    const said = await run()
    const json = said.split('\n').find((line) => line.startsWith('{'))
    if (json === undefined) return { covered: {}, wrong: [`./agora audit has failed: ${said}`] }
    const { differences, skipped, covered, money }: AuditReport = JSON.parse(json)
    const unequal = addsUpAtRest(money) ? [] : `The money does not add up: ${JSON.stringify(money)}`
    const mayPass = skipped.concat(unequal)
    if (differences.length === 0 && mayPass.length > 0 && performance.now() < giveUpAtMs) continue
    return { covered, money, wrong: [...differences.map(({ sentence }) => sentence), ...mayPass] }
  }
}
