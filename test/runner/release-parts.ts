/** The parts of `npm run check:release`. No other suite runs their files. */

export type ReleasePart = {
  readonly files: readonly string[]
  /** Its tests never wait, so they get only the processor time that others leave. */
  readonly onlyComputes?: true
}

/** A file belongs to the first part that names it. Each part must end within 30 minutes. */
export const releaseParts: Readonly<Record<string, ReleasePart>> = {
  torture: { files: ['test/system/torture/restarts.test.ts'] },
  growth: { files: ['test/system/torture/growth.test.ts'] },
  disks: { files: ['test/system/disks/*.test.ts', 'test/system/faults/full-disk.test.ts'] },
  patroni: { files: ['test/system/faults/patroni.test.ts'] },
  drills: {
    files: ['test/system/faults/{feed-drill,salvage,members,members-customers}.test.ts'],
  },
  bench: { files: ['test/system/bench/*.test.ts'] },
  package: { files: ['test/system/{package,bootstrap}.test.ts'] },
  'older-releases': { files: ['test/system/upgrade/earlier/*.test.ts'] },
  model: { files: ['test/system/seeds/model.test.ts'], onlyComputes: true },
  bugs: { files: ['test/{simulation,system}/**/*-bugs.test.ts'], onlyComputes: true },
  fuzz: { files: ['test/system/rest/fuzz.test.ts'] },
  seeds: {
    files: [
      'test/system/seeds/*.test.ts',
      'test/simulation/marketplace/{owners,hosted,restored}/*.test.ts',
    ],
    onlyComputes: true,
  },
}
