/**
 * The metrics of a process, which /metrics shows. They include those of Node (memory, event loop,
 * garbage collection).
 */
import { type Histogram, monitorEventLoopDelay, performance } from 'node:perf_hooks'
import { collectDefaultMetrics, Counter, Gauge, Registry } from 'prom-client'

export type Metrics = Registry

const periodMs = 10
const idlePeriodMs = 100
/** A process is idle if its event loop works for less than this share of the time. */
const idleShareMax = 0.05
const unreadMaxMs = 10 * 60_000

/** In nanoseconds. */
const statistics: Readonly<Record<string, (delays: Histogram) => number>> = {
  min: (delays) => delays.min,
  max: (delays) => delays.max,
  mean: (delays) => delays.mean,
  stddev: (delays) => delays.stddev,
  p50: (delays) => delays.percentile(50),
  p90: (delays) => delays.percentile(90),
  p99: (delays) => delays.percentile(99),
}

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

/**
 * The statistics of the event loop's lag, as prom-client defines them: of the time between two runs
 * of a 10 ms timer, since the last request for the metrics. That timer would double the load of an
 * idle process. So it runs only while somebody reads the metrics, and slower in an idle process.
 * Replaces those that collectDefaultMetrics has registered. They have no value before a sample.
 */
function replaceLagMetrics(registry: Registry): void {
  let sampling: Sampling | undefined
  let usedBefore = performance.eventLoopUtilization()

  const collect = (): void => {
    const { delays, extraMs = 0 } = sampling?.stop() ?? {}
    for (const { statistic, read, gauge } of gauges) {
      if (delays === undefined || delays.count === 0) gauge.remove()
      else gauge.set(read(delays) / 1e9 - (statistic === 'stddev' ? 0 : extraMs / 1_000))
    }
    const { utilization } = performance.eventLoopUtilization(usedBefore)
    usedBefore = performance.eventLoopUtilization()
    sampling = startSampling(utilization < idleShareMax ? idlePeriodMs : periodMs)
  }

  const gauges = Object.entries(statistics).map(([statistic, read], index) => {
    const name = `agora_nodejs_eventloop_lag_${statistic}_seconds`
    registry.removeSingleMetric(name)
    const help = `Time between two runs of a ${periodMs} ms timer: ${statistic}`
    // The registry asks them in order, so the first one sets all.
    const gauge = new Gauge({ name, help, registers: [registry], ...(index === 0 && { collect }) })
    return { statistic, read, gauge }
  })
}

/** `extraMs`: by how much its timer is slower than one of 10 ms. */
type Sampling = { stop(): { readonly delays: Histogram; readonly extraMs: number } }

function startSampling(resolution: number): Sampling {
  const delays = monitorEventLoopDelay({ resolution })
  delays.enable()
  const unread = setTimeout(() => delays.disable(), unreadMaxMs).unref()
  return {
    stop() {
      clearTimeout(unread)
      delays.disable()
      return { delays, extraMs: resolution - periodMs }
    },
  }
}
