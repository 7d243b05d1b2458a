/** The commit of each release. */
export const releases = {
  '0.1.0': 'b3a498e',
  '0.2.0': '56a6afd',
  '0.3.0': '04731d39',
  '0.4.0': '1be4dd47',
  '0.5.0': '4af8298a',
} as const

export const latestRelease = { commit: releases['0.5.0'], dataVersion: 24 } as const
