/** Runs the SOAP client zeep (zeep-payment.py). */
import { spawnSync } from 'node:child_process'
import type { OperationName } from '../../../payment-soap/envelope.ts'
import { assetPath } from '../../../platform/assets.ts'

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
  const script = assetPath('test/system/programs/zeep-payment.py')
  const run = spawnSync(pythonWithZeep ?? 'python3', [script], {
    input: JSON.stringify({ wsdl: `${url}?wsdl`, headers, steps }),
    encoding: 'utf8',
    timeout: 300_000,
  })
  if (run.status !== 0) throw new Error(`zeep-payment.py failed: ${run.stderr}`)
  return JSON.parse(run.stdout) as ZeepResult[]
}
