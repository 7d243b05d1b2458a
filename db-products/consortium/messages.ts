/**
 * The requests and replies of consortium.proto are JSON in a string, which servers and
 * replicas of 0.6.0 expect. New calls use typed messages.
 */
import { z } from 'zod'
import { jsonIn } from '../../common/json.ts'

/** `value` is never set. It lets groups/books.ts see the type of what is in `json`. */
export type Json<Value> = { readonly json: string; readonly value?: Value }

export function asJson<Value>(value: Value): Json<Value> {
  return { json: JSON.stringify(value) }
}

export function fromJson<Parsed>(shape: z.ZodType<Parsed>): z.ZodType<Parsed> {
  return z
    .object({ json: z.string() })
    .transform(({ json }) => jsonIn(json))
    .pipe(shape)
}
