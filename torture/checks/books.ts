/** Runs `./agora audit` in both marketplaces, as their operators would. */
import type { AuditReport } from '../../operator/audit/audit.ts'
import type { TortureCluster } from '../cluster/cluster.ts'

export type AuditedBooks = {
  /** Of our marketplace. */
  readonly covered: AuditReport['covered']
  /** A member that is between views may be skipped. Other checks compare replicas and statements. */
  readonly wrong: readonly string[]
}

export async function auditBooks({ hosts, neighbour }: TortureCluster): Promise<AuditedBooks> {
  const { stdout, stderr } = await neighbour.agoraMeanwhile(['audit', '--json'])
  const theirs = reportIn(stdout + stderr)
  const ours = reportIn((await hosts[0]?.agora('audit --json'))?.said ?? '')
  const atNeighbour = theirs.wrong.map((sentence) => `At the neighbour: ${sentence}`)
  return { covered: ours.covered, wrong: [...ours.wrong, ...atNeighbour] }
}

function reportIn(said: string): AuditedBooks {
  const json = said.split('\n').find((line) => line.startsWith('{'))
  if (json === undefined) return { covered: {}, wrong: [`./agora audit has failed: ${said}`] }
  const { differences, covered }: AuditReport = JSON.parse(json)
  return { covered, wrong: differences.map(({ sentence }) => sentence) }
}
