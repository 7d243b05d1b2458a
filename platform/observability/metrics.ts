/**
 * The metrics of a process, which /metrics shows. They include those of Node (memory, event loop,
 * garbage collection).
 */
import { performance } from 'node:perf_hooks'
import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client'
import { replaceLagMetrics } from './event-loop-lag.ts'

export type Metrics = Registry

/** Every metric gets the label `process`. `defaults`: whether to include the metrics of Node. */
export function createMetrics(options: {
  readonly process: string
  readonly defaults?: boolean
}): Metrics {
  const registry = new Registry()
  registry.setDefaultLabels({ process: options.process })
  if (options.defaults ?? true) addNodeMetrics(registry)
  return registry
}

/** prom-client would wake the process 100 times a second, to sample the lag of the event loop. */
function addNodeMetrics(register: Metrics): void {
  collectDefaultMetrics({ register, prefix: 'agora_', eventLoopMonitoringPrecision: 2 ** 31 - 1 })
  replaceLagMetrics(register)
  new Counter({
    name: 'agora_nodejs_eventloop_busy_seconds_total',
    help: 'Time in which the event loop was not waiting',
    registers: [register],
    collect() {
      this.reset()
      this.inc(performance.eventLoopUtilization().active / 1_000)
    },
  })
}

/** `read` runs whenever the metrics are requested. Undefined: there is no value yet. */
export function addGauge(
  registry: Metrics,
  name: string,
  help: string,
  read: () => number | undefined | Promise<number | undefined>,
): void {
  new Gauge({
    name,
    help,
    registers: [registry],
    async collect() {
      const value = await read()
      if (value !== undefined) this.set(value)
    },
  })
}
