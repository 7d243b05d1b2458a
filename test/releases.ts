/** The commit of each release. */
export const releases = {
  '0.1.0': 'b3a498e',
  '0.2.0': '56a6afd',
  '0.3.0': '04731d39',
  '0.4.0': '1be4dd47',
  '0.5.0': '4af8298a',
  '0.6.0': '89b2761d',
} as const

export const latestRelease = { commit: releases['0.6.0'], dataVersion: 31 } as const
