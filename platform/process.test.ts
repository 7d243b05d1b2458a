/** What every process uses: assets, the log, keys, metrics and shutdown. */
import { EventEmitter } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from './testing/temporary-folder.ts'
import { assetPath, packageRoot } from './assets.ts'
import { deriveKey, equalSecrets, signText } from './secrets/cluster-key.ts'
import { createLogger, logFile } from './observability/log.ts'
import { createMetrics } from './observability/metrics.ts'
import { onShutdown } from './shutdown.ts'
import { need, needs } from './testing/needs.ts'
import { silent } from './testing/log.ts'

describe('assets', () => {
  it('are in the package', () => {
    expect(existsSync(assetPath('payment-soap/payment.wsdl'))).toBe(true)
    expect(assetPath('a/b')).toBe(`${packageRoot}/a/b`)
  })

  it('are never outside it', () => {
    expect(() => assetPath('../secret')).toThrow(/inside the package/)
  })
})

describe('the log', () => {
  let line = ''
  function logged(write: (log: ReturnType<typeof createLogger>) => void): Record<string, unknown> {
    line = ''
    const stream = {
      write: (text: string) => {
        line += text
      },
    }
    write(createLogger({ name: 'seller-5000', level: 'info', stream }))
    return JSON.parse(line)
  }

  it('names the process, and the request if there is one', () => {
    const line = (requestId?: string) => logged((log) => log.info({ requestId }, 'hello'))
    expect(line('r-1')).toMatchObject({ name: 'seller-5000', requestId: 'r-1', msg: 'hello' })
    expect(line()).not.toHaveProperty('requestId')
  })

  it('shows hidden characters, because people read it in a terminal', () => {
    const msg = 'Shoe \u202e\u009b2J\u001b[2J'
    expect(logged((log) => log.info(msg))).toMatchObject({ msg })
    expect(line).toMatch(/"Shoe \\u202e\\u009b2J\\u001b\[2J"\}\n$/)
  })

  it('removes secrets, also in nested objects', () => {
    const line = logged((log) =>
      log.info({
        password: 'hunter2',
        body: { card: { number: '4242' }, username: 'ada' },
        request: { headers: { authorization: 'Bearer abc' } },
      }),
    )
    // The id of the process may contain 4242.
    expect(JSON.stringify({ ...line, pid: 0 })).not.toMatch(/hunter2|4242|abc/)
    expect(line).toMatchObject({ body: { username: 'ada' } })
  })
})

it(
  'the log survives a full disk, and is completed later',
  needs(need('/dev/full', existsSync('/dev/full'))),
  () => {
    const folder = temporaryFolder()
    const path = join(folder, 'log')
    const stream = logFile('/dev/full')
    const logger = createLogger({ name: 'seller-5000', level: 'info', stream })
    for (const line of ['first', 'second']) logger.info(line)
    stream.reopen(path)
    logger.info('third')
    expect(readFileSync(path, 'utf8').match(/first|second|third/g)).toEqual([
      'first',
      'second',
      'third',
    ])
  },
)

describe('keys', () => {
  it('depend only on the purpose and the secret', () => {
    const key = (secret: string, purpose: 'identity' | 'datagram') =>
      deriveKey(secret, purpose).toString('hex')
    expect(key('a', 'identity')).toHaveLength(64)
    const keys = [
      key('a', 'identity'),
      key('a', 'datagram'),
      key('b', 'identity'),
      key('b', 'datagram'),
    ]
    expect(new Set(keys).size).toBe(4)
    expect(key('a', 'identity')).toBe(keys[0])
  })

  it('sign', () => {
    const key = deriveKey('a', 'identity')
    expect(signText(key, 'text')).toMatch(/^[\w-]{43}$/)
    expect(equalSecrets(signText(key, 'text'), signText(key, 'text'))).toBe(true)
    expect(equalSecrets(signText(key, 'text'), signText(key, 'texts'))).toBe(false)
    expect(equalSecrets('short', 'longer')).toBe(false)
  })
})

it('metrics carry the name of their process', async () => {
  const metrics = createMetrics({ process: 'buyer-5020' })
  expect(await metrics.metrics()).toMatch(/agora_process_cpu_seconds_total\{process="buyer-5020"\}/)
})

describe('shutdown', () => {
  /** Gets signals, and does not really exit. */
  class FakeProcess extends EventEmitter {
    readonly exited: Promise<number>
    exit: (code: number) => void = () => {}

    constructor(stop: () => Promise<void>, timeoutMs = 60_000) {
      super()
      this.exited = new Promise((resolve) => {
        this.exit = resolve
      })
      onShutdown(stop, silent, { timeoutMs, target: this })
    }
  }

  it.each(['SIGTERM', 'SIGINT'])('stops in order on %s, once', async (signal) => {
    let stops = 0
    const fake = new FakeProcess(async () => {
      stops += 1
    })
    fake.emit(signal, signal)
    expect([await fake.exited, stops]).toEqual([0, 1])
  })

  it('waits for stop()', async () => {
    let finish = (): void => {}
    const fake = new FakeProcess(
      () =>
        new Promise((resolve) => {
          finish = resolve
        }),
    )
    fake.emit('SIGTERM', 'SIGTERM')
    const first = await Promise.race([fake.exited, new Promise((r) => setTimeout(r, 20, 'waits'))])
    expect(first).toBe('waits')
    finish()
    expect(await fake.exited).toBe(0)
  })

  it('gives up after the timeout', async () => {
    const fake = new FakeProcess(() => new Promise(() => {}), 20)
    fake.emit('SIGTERM', 'SIGTERM')
    expect(await fake.exited).toBe(1)
  })

  it('is immediate after a second signal', async () => {
    const fake = new FakeProcess(() => new Promise(() => {}))
    fake.emit('SIGINT', 'SIGINT')
    fake.emit('SIGINT', 'SIGINT')
    expect(await fake.exited).toBe(1)
  })

  it('has exit code 1 when stop() fails', async () => {
    const fake = new FakeProcess(() => Promise.reject(new Error('stuck')))
    fake.emit('SIGTERM', 'SIGTERM')
    expect(await fake.exited).toBe(1)
  })

  it.each(['uncaughtException', 'unhandledRejection'])(
    'is immediate after a bug (%s)',
    async (event) => {
      let stops = 0
      const fake = new FakeProcess(async () => {
        stops += 1
      })
      fake.emit(event, new Error('a bug'))
      expect([await fake.exited, stops]).toEqual([70, 0])
    },
  )
})
