/** For tests that apply commands: holds each command to the refusals that it has declared. */
import { assert } from '../../common/assert.ts'
import type { Calls, Dispatch } from './declarations.ts'

/** The same as `apply`, but it rejects if a command refuses with a code that it has not declared. */
export function withDeclaredRefusals<Command extends { readonly type: string }>(
  apply: Dispatch<Command>['apply'],
  ...services: readonly Calls[]
): Dispatch<Command>['apply'] {
  const calls = services.flatMap((service) => Object.values(service))
  return async (command, tables, groupTimeMs) => {
    const outcome = await apply(command, tables, groupTimeMs)
    if (outcome.ok || outcome.code === 'INVALID_ARGUMENT') return outcome
    const declared = calls.find((call) => 'type' in call && call.type === command.type)?.refusals
    assert(declared?.includes(outcome.code) === true, `${command.type} declares ${outcome.code}`)
    return outcome
  }
}
