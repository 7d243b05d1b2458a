// Loaded into the processes of a soak by NODE_OPTIONS. Left alone, V8 lets garbage pile up for as
// long as 40 minutes, and within one hour that looks like a leak.
import v8 from 'node:v8'
import vm from 'node:vm'

v8.setFlagsFromString('--expose-gc')
setInterval(vm.runInNewContext('gc'), 30_000).unref()
