/** `--reason` is the office's `reason` if the owner sees it, and its `note` if only operators do. */
import { z } from 'zod'
import * as requests from '../../../office/api/requests.ts'
import { checked } from '../../../office/work/office.ts'

export type ReasonFlags = { readonly reason?: string }

/** Throws INVALID_ARGUMENT, which names the flag. */
function flagAs(rule: z.ZodType<string>, { reason }: ReasonFlags): string {
  return checked(z.object({ '--reason': rule }), { '--reason': reason })['--reason']
}

export function reasonOf(flags: ReasonFlags): requests.ReasonRequest {
  return { reason: flagAs(requests.withReason.shape.reason, flags) }
}

export function noteOf(flags: ReasonFlags): requests.NoteRequest {
  return { note: flagAs(requests.withNote.shape.note, flags) }
}
