/** Zod tries whether it may compile code, which our policy forbids. Import this before any schema. */
import { config } from 'zod'

config({ jitless: true })
