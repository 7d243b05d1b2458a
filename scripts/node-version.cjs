// Refuses a Node that is older than `engines` in package.json. Before 26.12.1, a request body in
// Brotli can run code in a server (CVE-2026-111497). This file is CommonJS, so that any Node loads it.
const nodeMin = require('../package.json').engines.node.replace('>=', '')

/** @type {(version: string) => number} */
const rank = (version) =>
  version.split('.').reduce((sum, part) => sum * 1000 + Number.parseInt(part, 10), 0)

/** @type {(version: string) => boolean} */
const isTooOld = (version) => rank(version) < rank(nodeMin)

/** @type {() => void} */
function exitIfNodeIsTooOld() {
  const { node } = process.versions
  if (!isTooOld(node)) return
  require('node:fs').writeSync(2, `Agora needs Node ${nodeMin} or newer. This is ${node}.\n`)
  process.exit(1)
}

module.exports = { nodeMin, isTooOld, exitIfNodeIsTooOld }
