// Loaded into the processes of a soak by NODE_OPTIONS. Left alone, V8 can go for 45 minutes without
// compacting its heap, which looks like a leak. An ordinary collection does not compact it.
import v8 from 'node:v8'
import vm from 'node:vm'

v8.setFlagsFromString('--expose-gc')
const collect = vm.runInNewContext('gc')
const compact = () => collect({ type: 'major', execution: 'sync', flavor: 'last-resort' })
setInterval(compact, 60_000).unref()
