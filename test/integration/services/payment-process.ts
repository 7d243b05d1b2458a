/** Runs the payment service as a process. */
import { type ChildProcess, spawn } from 'node:child_process'
import { assetPath } from '../../../platform/assets.ts'
import { freePort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'

export type PaymentProcess = {
  readonly url: string
  kill(): Promise<void>
  /** Starts it again with the same ledger and address. */
  start(): Promise<void>
}

export async function startPayment(
  dataDir: string,
  settings: Readonly<Record<string, string>> = {},
): Promise<PaymentProcess> {
  const url = `http://127.0.0.1:${await freePort()}/payment`
  const { PATH, NODE_COMPILE_CACHE } = process.env
  const environment = { PATH, NODE_COMPILE_CACHE, DATA_DIR: dataDir, PAYMENT_URL: url }
  let child: ChildProcess | undefined
  const start = async (): Promise<void> => {
    let said = ''
    const started = spawn(process.execPath, [assetPath('dist/payment-soap/server.js')], {
      env: { ...environment, ...settings },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    for (const stream of [started.stdout, started.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        said += text
      })
    }
    child = started
    await until(async () => {
      if (started.exitCode !== null) throw new Error(`The payment service stopped:\n${said}`)
      return (await fetch(new URL('/readyz', url)).catch(() => undefined))?.ok === true
    })
  }
  await start()
  return {
    url,
    start,
    kill: async () => {
      if (child === undefined || child.exitCode !== null || child.signalCode !== null) return
      const gone = new Promise((resolve) => child?.once('exit', resolve))
      child.kill('SIGKILL')
      await gone
    },
  }
}
