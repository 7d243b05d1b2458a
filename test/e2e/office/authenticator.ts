/** An operator's authenticator app. */
import { TOTP } from 'otpauth'
import type { OfficeClient } from '../../../office/api/client.ts'

/** An office takes the code of the next step, too. So tests get a second one without waiting. */
export function codesOf(secret: string) {
  const [totp, nowMs] = [new TOTP({ secret }), Date.now()]
  const near = [0, 1, 2, -1].map((step) => totp.generate({ timestamp: nowMs + step * 30_000 }))
  const wrong = ['000000', '111111'].find((code) => !near.includes(code)) ?? ''
  return { first: near[0] ?? '', next: near[1] ?? '', wrong }
}

/** Uses up the code `first`. */
export async function turnOnCodes(client: OfficeClient, password: string) {
  const { totpSecret } = await client.call('POST /v1/me/totp/secret')
  const codes = codesOf(totpSecret)
  await client.call('POST /v1/me/totp/on', { password, totpSecret, totpCode: codes.first })
  return codes
}
