/** Refuses requests that are too many: per second from one address, and at the same time. */
import type { Request, RequestHandler, Response } from 'express'
import { AppError } from '../../common/errors.ts'
import type { RequestLog } from '../observability/request-log.ts'
import {
  AddressLimiter,
  AddressSlots,
  addRateLimit,
  BURST_SECONDS,
  clientAddressOf,
} from './rate-limit.ts'
import { requestIdOf } from './request-id.ts'

/** `perSecond`: for one address; 0: no limit. */
export function limitRate(perSecond: number): RequestHandler {
  const limiter = perSecond > 0 ? new AddressLimiter(perSecond) : undefined
  return (request, response, next) => {
    if (limiter !== undefined) takeToken(limiter, request, response)
    next()
  }
}

function takeToken(limiter: AddressLimiter, request: Request, response: Response): void {
  const address = clientAddressOf(request)
  const { waitMs, remaining, fullInMs } = limiter.take(address, performance.now())
  addRateLimit(response, {
    policy: 'address',
    limit: limiter.capacity,
    windowSeconds: BURST_SECONDS,
    remaining,
    resetSeconds: (waitMs > 0 ? waitMs : fullInMs) / 1_000,
  })
  if (waitMs === 0) return
  const message = 'Too many requests from this address'
  throw new AppError('RATE_LIMITED', { message, details: { retryAfterMs: waitMs } })
}

/**
 * Lets `max` requests be worked on at the same time, and half as many from one address. A request
 * counts from when its body is there until its answer is complete: clients that send or read slowly
 * must not keep others out. Their connections are limited instead.
 */
export function limitWork(max: number, requestLog: RequestLog): RequestHandler {
  const slots = new AddressSlots(Math.ceil(max / 2))
  let working = 0
  return (request, response, next) => {
    const address = clientAddressOf(request)
    if (working >= max || !slots.take(address)) {
      const about = { requestId: requestIdOf(request), address, working }
      requestLog.warnings.warn('requests', about, 'refuses requests: too many at the same time')
      throw new AppError('OVERLOADED')
    }
    working += 1
    const startedAtMs = performance.now()
    const end = (): void => {
      if (response.locals[WORK_MS] !== undefined) return
      response.locals[WORK_MS] = performance.now() - startedAtMs
      working -= 1
      slots.release(address)
    }
    response.once('prefinish', end)
    response.once('close', end)
    response.once(WAITING, end)
    next()
  }
}

const WORK_MS = 'workMs'
const WAITING = 'waiting'

/** From now on this request only waits for news. The caller must bound how many do. */
export function beginWaiting(response: Response): void {
  response.locals[WAITING] = true
  response.emit(WAITING)
}

export function hasWaited(response: Response): boolean {
  return response.locals[WAITING] === true
}

/** How long the server worked on a request. Undefined if it was refused before. */
export function workMsOf(response: Response): number | undefined {
  return response.locals[WORK_MS]
}
