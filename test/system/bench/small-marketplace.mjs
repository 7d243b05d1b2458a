// Loaded by NODE_OPTIONS. The marketplace of `./agora bench` gets one process of each kind.
if (process.argv[2] === 'bench') {
  const { thisBuild } = await import(
    new URL('../../../dist/lab/bench/marketplace/cluster.js', import.meta.url).href
  )
  thisBuild.flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
}
