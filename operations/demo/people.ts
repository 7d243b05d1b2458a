/** The accounts, cards and goods of the made-up people in benchmarks, torture and tests. */
import type { Card } from '../../common/card.ts'
import type { AccountClient } from '../../roles/api/account-client.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { demoPassword } from './items.ts'

export const password = 'correct horse battery'

export type Login = { readonly username: string; readonly password: string }

/** Creates an account, and logs the client in. */
export async function signUp(client: AccountClient<unknown>, username: string): Promise<Login> {
  await client.createAccount({ username, password })
  await client.login({ username, password })
  return { username, password }
}

/** Creates the demo account if it is missing. Resolves with the currency of the marketplace. */
export async function logInAsDemo(
  client: AccountClient<unknown>,
  { username, name }: { readonly username: string; readonly name: string },
): Promise<string> {
  try {
    await client.createAccount({ username, name, password: demoPassword })
  } catch (error) {
    if (!(error instanceof ApiProblem && error.code === 'USERNAME_TAKEN')) throw error
  }
  return (await client.login({ username, password: demoPassword })).currency
}

export const goodCard: Card = {
  name: 'Test Buyer',
  number: '4242424242424242',
  expiration: '12/39',
  securityCode: '123',
}
export const decliningCard: Card = { ...goodCard, number: '4000000000000002' }

export const usd = (amount: number) => ({ amount, currency: 'USD' }) as const

export const lamp = {
  name: 'Desk Lamp',
  category: 4,
  keywords: ['lamp', 'desk'],
  condition: 'new',
  price: usd(4_490),
  quantity: 5,
} as const
