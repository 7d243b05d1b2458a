// Every Node.js process that a test starts loads this first (measure.ts). It notes each cluster,
// PostgreSQL server and browser by its folder. So a restart, of which a slow machine may need more,
// does not count again.

function note(kind, folder) {
  const line = JSON.stringify({ file: process.env.TEST_FILE, kind, folder })
  try {
    process.getBuiltinModule('fs').appendFileSync(process.env.TEST_COSTS, `${line}\n`)
  } catch {
    // This process runs as another user, or does not see the folder.
  }
}

// Each cluster has a supervisor, which starts a replica of customers.
if (process.send && process.argv[1]?.endsWith('db-customers/main.js')) {
  note('clusters', process.env.DATA_DIR)
}

process.getBuiltinModule('diagnostics_channel').subscribe('child_process', ({ process: child }) =>
  child.once('spawn', () => {
    const [program, ...words] = child.spawnargs
    if (program.endsWith('/postgres') && words.includes('-D')) {
      // The second word names its folder. With a release that keeps that outside the data
      // directory, a wiped replica's folder gets another suffix.
      note('PostgreSQL servers', words[1].replace(/^agora\.cluster=|-[0-9a-f]{8}$/g, ''))
    }
    const profile = words.find((word) => word.startsWith('--user-data-dir='))
    if (profile !== undefined) note('browsers', profile)
  }),
)
