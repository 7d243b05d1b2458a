/**
 * Gives all properties of fast-check a fixed seed, so that a test fails only after a change. Vitest
 * loads this before each file. PROPERTY_SEED=123 tries other values.
 */
import * as fc from 'fast-check'

const { PROPERTY_SEED: seed = '1' } = process.env
if (!/^-?\d+$/.test(seed)) throw new Error(`PROPERTY_SEED must be a whole number, not "${seed}"`)
fc.configureGlobal({ seed: Number(seed) })
