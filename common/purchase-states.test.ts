import { describe, expect, test } from 'vitest'
import {
  isLegalTransition,
  isOpen,
  type PurchaseState,
  purchaseStates,
  purchaseTransitions,
} from './purchase-states.ts'

function reachableFrom(start: PurchaseState): Set<PurchaseState> {
  const reached = new Set<PurchaseState>([start])
  for (const state of reached) {
    for (const next of purchaseTransitions[state]) reached.add(next)
  }
  return reached
}

describe('the states of a purchase', () => {
  test('every state is reachable from pending, and every state can end', () => {
    expect([...reachableFrom('pending')].sort()).toEqual([...purchaseStates].sort())
    for (const state of purchaseStates) {
      expect([...reachableFrom(state)].some((reached) => !isOpen(reached))).toBe(true)
    }
  })

  test('a purchase that is paid can only complete', () => {
    expect([...reachableFrom('paid')].sort()).toEqual(['completed', 'paid'])
  })

  test('a purchase whose units are being released never completes', () => {
    expect(reachableFrom('releasing').has('completed')).toBe(false)
  })

  test('no state is reached twice, so a late copy of a step is no transition', () => {
    for (const state of purchaseStates) {
      for (const since of reachableFrom(state)) expect(isLegalTransition(since, state)).toBe(false)
    }
  })
})
