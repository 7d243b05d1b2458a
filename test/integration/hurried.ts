/** For tests of what gives up after a long time. */
import { vi } from 'vitest'

/** Runs `work` while the clocks of this process go a hundred times faster. Timers do not. */
export async function hurried<T>(work: () => Promise<T>): Promise<T> {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] })
  const timer = setInterval(() => vi.advanceTimersByTime(1_000), 10)
  try {
    return await work()
  } finally {
    clearInterval(timer)
    vi.useRealTimers()
  }
}
