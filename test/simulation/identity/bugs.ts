/** Bugs to plant in what gives a group its identity. They apply to both protocols. */
import type { IdentifiedCore } from '../../../replication/identity/identified-core.ts'
import type { SourceEdit } from '../../../lab/torture/source-edit.ts'
import { importEdited } from '../edited-source.ts'

export const identityBugs = {
  /** As in 0.4.0, a member listens to whoever is at a member's address. */
  hearEveryGroup: [
    {
      file: 'identified-core.ts',
      find: 'if (this.#belonging.admits(from, stamp, isNotice)) {',
      replace: 'if (this.#belonging.admits(from, stamp, isNotice) || true) {',
    },
  ],
  /** A used disk without an identity passes for a member that has missed the entry, for ever. */
  neverRefuseOlderDisks: [
    { file: 'belonging.ts', find: "own.standing !== 'sealed' && ", replace: '' },
    { file: 'belonging.ts', find: 'isOpen && !isNotice && ', replace: '' },
  ],
} as const satisfies Readonly<Record<string, readonly SourceEdit[]>>

export type IdentityBug = keyof typeof identityBugs

export async function identifiedCoreWith(bug: IdentityBug): Promise<typeof IdentifiedCore> {
  const core = 'replication/identity/identified-core.ts'
  type Module = { IdentifiedCore: typeof IdentifiedCore }
  return (await importEdited<Module>(core, identityBugs[bug])).IdentifiedCore
}
