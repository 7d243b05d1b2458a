import v8 from 'node:v8'
import vm from 'node:vm'

export function collectGarbage(): void {
  v8.setFlagsFromString('--expose-gc')
  const collect: () => void = vm.runInNewContext('gc')
  // The second collection waits until the first has freed its buffers.
  collect()
  collect()
}

/** What this process uses, without its garbage. */
export function memoryInUse(): NodeJS.MemoryUsage {
  collectGarbage()
  return process.memoryUsage()
}
