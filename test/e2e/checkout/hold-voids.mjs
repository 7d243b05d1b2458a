// Loaded into the processes of a cluster by NODE_OPTIONS (turn.ts). While the file `hold` lies
// beside the screening rules, a server's voids do not leave it. Its date stands still meanwhile, so
// that it never gives them up.
import { existsSync } from 'node:fs'
import { Agent } from 'node:http'
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'

const holdFile = join(process.env.SCREENING_RULES ?? '', '..', 'hold')
const realUnixMs = Date.now
let behindMs = 0
let stoppedAtMs
Date.now = () => stoppedAtMs ?? realUnixMs() - behindMs

async function untilReleased() {
  stoppedAtMs = Date.now()
  while (existsSync(holdFile)) await sleep(20)
  // Without a leap, which would end the calls that are under way.
  behindMs = realUnixMs() - Date.now()
  stoppedAtMs = undefined
}

const { addRequest } = Agent.prototype
Agent.prototype.addRequest = function (request, ...rest) {
  const send = () => addRequest.call(this, request, ...rest)
  const isVoid = String(request.getHeader('SOAPAction')).includes('VoidPayment')
  if (isVoid && existsSync(holdFile)) void untilReleased().then(send)
  else send()
}
