/** Runs the payment service as a process, and the SOAP client zeep (zeep/payment.py). */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { assetPath } from '../../../platform/assets.ts'
import { freePort } from '../../ports.ts'
import { until } from '../../until.ts'
import type { OperationName } from '../../../payment-soap/envelope.ts'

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
  const environment = { PATH: process.env.PATH, DATA_DIR: dataDir, PAYMENT_URL: url }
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

export type ZeepStep = {
  readonly operation: OperationName
  readonly arguments: Readonly<Record<string, string | number>>
  readonly remove?: readonly string[]
  readonly append?: Readonly<Record<string, string>>
  readonly doctype?: boolean
  readonly timeoutSeconds?: number
}

export type ZeepResult = {
  readonly answer?: Readonly<Record<string, unknown>>
  readonly fault?: {
    readonly code: string
    readonly text: string
    readonly problems: readonly (readonly [path: string, message: string])[]
    readonly httpStatus: number
  }
  readonly refusedByClient?: string
  readonly noAnswer?: boolean
}

/** Debian's Python comes first, because other installations do not see its packages. */
const pythons = ['/usr/bin/python3', 'python3']

/** Undefined if zeep is not installed (Debian: python3-zeep). */
export const pythonWithZeep = pythons.find(
  (python) => spawnSync(python, ['-c', 'import zeep, lxml']).status === 0,
)

/** One result for each step, in order. */
export function takeSteps(
  url: string,
  steps: readonly ZeepStep[],
  headers: Readonly<Record<string, string>> = {},
): ZeepResult[] {
  const script = fileURLToPath(new URL('zeep/payment.py', import.meta.url))
  const run = spawnSync(pythonWithZeep ?? 'python3', [script], {
    input: JSON.stringify({ wsdl: `${url}?wsdl`, headers, steps }),
    encoding: 'utf8',
    timeout: 300_000,
  })
  if (run.status !== 0) throw new Error(`payment.py failed: ${run.stderr}`)
  return JSON.parse(run.stdout) as ZeepResult[]
}
