/** Cuts off clients whose request body has stalled, or only trickles in. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { Pace } from '../../../common/pace.ts'

/** What Node sends if the head of a request is late. */
const TIMED_OUT = 'HTTP/1.1 408 Request Timeout\r\nConnection: close\r\n\r\n'

export type ArrivalOptions = {
  /** How far a body may fall behind the lowest rate. So it may also be silent for this long. */
  readonly behindMaxMs: number
  readonly checkIntervalMs: number
  /** Called at each check while the body is still on its way. */
  readonly onArriving: () => void
}

/** It goes on after the response, because Node reads the rest of a body that was refused. */
export function watchArrival(
  request: IncomingMessage,
  response: ServerResponse,
  { behindMaxMs, checkIntervalMs, onArriving }: ArrivalOptions,
): void {
  const { socket, headers } = request
  if ((headers['content-length'] ?? headers['transfer-encoding']) === undefined) return
  const pace = new Pace(performance.now())
  const bytesBefore = socket.bytesRead
  const timer = setTimeout(() => {
    if (request.complete || socket.destroyed) return
    const nowMs = performance.now()
    pace.advanceTo(socket.bytesRead - bytesBefore, nowMs)
    if (pace.behindMs(nowMs) < behindMaxMs) {
      onArriving()
      timer.refresh()
      return
    }
    if (!response.headersSent) socket.write(TIMED_OUT)
    // At once: 408 promises that the request has no effect, so the rest must not be read.
    socket.destroy()
  }, checkIntervalMs).unref()
  request.once('end', () => clearTimeout(timer))
}
