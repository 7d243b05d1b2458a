/**
 * Upgrades a group while it runs. Its replicas are restarted with the new program one by one. Until
 * all of them run it, commands are written as the group's version knows them, so that old and new
 * replicas change their rows in the same way. Then a command in the log, `upgrade`, says that the
 * group is of the new version.
 */
import type { Deadline } from '../../common/deadline.ts'
import { awaitsUpgrade } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import { caughtUpIn, type GroupStatus } from '../replicated-log.ts'
import type { Application, Command } from './application.ts'

/**
 * The version of everything that the replicas of a group have in common: tables, rows and commands.
 * Increase it with every change of any of them.
 */
export const stateVersion = 31

/**
 * A hash of their shapes in this version. If they change, test/formats/formats.test.ts fails and
 * names the new one. Replace it without raising the version only if no stored byte changes, as when
 * a type is renamed.
 */
export const stateShape = 'e20bb8d32ac4990c'

/** The data version of each release, oldest first. */
const released = {
  '0.1.0': 1,
  '0.2.0': 9,
  '0.3.0': 14,
  '0.4.0': 20,
  '0.5.0': 24,
  '0.6.0': 31,
} as const

export const releasedVersions: readonly number[] = Object.values(released)

/** Only the replicas of the latest release work in one group with those of this program. */
export const oldestRolling: number = Math.max(...releasedVersions)

/**
 * The version from which a group follows the rules of each release. A group goes straight from the
 * version of one program to that of the next, so released data has none of the numbers in between.
 * The rules of the coming release begin as soon as `stateVersion` is raised.
 */
export const versionOf = { ...released, '0.7.0': oldestRolling + 1 } as const

export type Release = keyof typeof versionOf

export type GroupVersions = {
  /** The version in which the group writes commands. */
  readonly group: number
  /** What each member runs, as far as it has reported since this process started. */
  readonly programs: ReadonlyMap<MemberId, number>
}

/**
 * Whether the group should now say that it is of `version`. That waits for all members, so that
 * those of the latest release can go on. A group of an earlier release takes no command before it is
 * upgraded, so it waits only for a majority. The others stop at `upgrade` until they run this program.
 */
export function isUpgradeDue(
  { group, programs }: GroupVersions,
  status: Pick<GroupStatus, 'members'>,
  version: number,
): boolean {
  if (group >= version) return false
  const isUpgraded = (id: MemberId): boolean => (programs.get(id) ?? 0) >= version
  if (group >= oldestRolling) return status.members.every(({ id }) => isUpgraded(id))
  const voters = caughtUpIn(status)
  return voters.filter(isUpgraded).length > voters.length / 2
}

/** The command in the group's version. UNAVAILABLE (definite) if that version has no such command. */
export function inGroupVersion<Body extends { readonly type: string }>(
  command: Command<Body>,
  group: number,
  { translations }: Pick<Application<Body>, 'translations'>,
): Command<Body> {
  const steps = translations.filter(({ from }) => from > group)
  if (steps.length === 0) return command
  const body = steps
    .toSorted((a, b) => b.from - a.from)
    .reduce<Body | undefined>((newer, step) => newer && step.back(newer), command.body)
  if (body !== undefined) return { ...command, body }
  throw awaitsUpgrade()
}

type Submitting<Body extends { readonly type: string }, Result> = {
  readonly log: {
    submit(command: Command<Body>, deadline: Deadline): Promise<Result>
    barrier(deadline: Deadline): Promise<void>
  }
  readonly stateMachine: { versions(): Pick<GroupVersions, 'group'> }
  readonly application: Pick<Application<Body>, 'translations'>
}

/**
 * A replica catches up before it takes anything out of a command. The upgrade may be over, and the
 * caller may have made rows at another replica that need the whole command.
 */
export function submitInGroupVersion<Body extends { readonly type: string }, Result>(
  command: Command<Body>,
  deadline: Deadline,
  { log, stateMachine, application }: Submitting<Body, Result>,
): Promise<Result> {
  const written = () => inGroupVersion(command, stateMachine.versions().group, application)
  if (written().body === command.body) return log.submit(command, deadline)
  return log.barrier(deadline).then(() => log.submit(written(), deadline))
}
