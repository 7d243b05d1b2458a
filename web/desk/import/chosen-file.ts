/** The file that is being imported. */
import { signal } from '@preact/signals'
import { newKey } from '../../kit/client-runtime.ts'

/** `key` tells a file from the same one when it is dropped again. */
export type Chosen = { readonly file: File; readonly key: string }

export const chosen = signal<Chosen | undefined>(undefined)

export function choose(file: File | undefined): void {
  chosen.value = file && { file, key: newKey() }
}
