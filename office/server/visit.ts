/** Declares the few operations that only a server can run, because they need more than the groups. */
import type { Request, Response } from 'express'
import type { Deadline } from '../../common/deadline.ts'
import type { Partner } from '../../integrations/consortium/config.ts'
import type { DeepReadonly } from '../../platform/http/operation.ts'
import type { OperatorBody } from '../api/marketplace-bodies.ts'
import {
  type Answer,
  type Contract,
  type Fields,
  type PathCheck,
  type Result,
  type Route,
  type Routed,
  routed,
  type Shape,
} from '../work/define.ts'
import type { OfficeCall } from '../work/office.ts'
import type { PasswordCheck } from './password-check.ts'
import type { HasRealMoney } from './real-money.ts'

/** What only whoever has the cluster's directory can do. */
export type OwnPlace = {
  /** What a partner needs to know of us, if we have this name. */
  ownEntry(name: string): Partner
  /** Called when a partner has come to trust our key, so the secret must not get lost. */
  keepOwnKey(): void
}

/** What a server has for all its requests. */
export type ServerParts = OwnPlace & {
  readonly checkPassword: PasswordCheck
  readonly hasRealMoney: HasRealMoney
  /** The address of the cluster page, as this request can reach it. */
  clusterPage(request: Request): string | undefined
}

export type Session = { readonly operator: OperatorBody; readonly tokenHash: Buffer }

/** One request of an operator who is logged in. */
export type Visit = ServerParts & {
  readonly request: Request
  readonly response: Response
  readonly deadline: Deadline
  readonly session: Session
}

/** Like `operationsOf`, but `run` also gets the visit. So such an operation has no command. */
export function serverOperationsOf(tag: string) {
  return <
    const R extends Route,
    Params extends Shape = undefined,
    Query extends Shape = undefined,
    Body extends Shape = undefined,
    A extends Answer = undefined,
  >(
    declared: Contract<R, Params, Query, Body, A> &
      PathCheck<R, Params> & {
        readonly run: NoInfer<
          (
            call: OfficeCall,
            fields: Fields<Params, Query, Body>,
            visit: Visit,
          ) => Promise<DeepReadonly<Result<A>>>
        >
      },
  ): Routed<R, Params, Query, Body, A> => routed(tag, declared) as never
}
