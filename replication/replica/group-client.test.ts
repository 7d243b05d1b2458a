import { expect, it, onTestFinished } from 'vitest'
import { AppError } from '../../common/errors.ts'
import {
  type EchoDefinition,
  echoDefinition,
  SECRET,
  startEcho,
} from '../../platform/rpc/testing/echo.ts'
import { silent } from '../../platform/testing/log.ts'
import { createGroupClient } from './group-client.ts'

/** The group belongs to the marketplace `new`. The gate expects `old` until it has looked again. */
async function callWhenGateFinds(found: string) {
  const asked: unknown[] = []
  const server = await startEcho(async (_, { deadline }) => {
    asked.push(deadline.expects)
    if (deadline.expects === 'new') return { heardBy: 'the group' }
    throw new AppError('UNAVAILABLE', { details: { isOtherPart: true } })
  })
  server.setServing(true)
  onTestFinished(() => server.close(20))
  let expected = 'old'
  const client = createGroupClient<EchoDefinition>(echoDefinition, {
    members: [{ host: '127.0.0.1', port: server.port }],
    secret: SECRET,
    group: 'customers',
    logger: silent,
    gate: {
      expectationFor: () => expected,
      async doubt() {
        expected = found
      },
    },
  })
  onTestFinished(client.close)
  const answer = await client
    .say({}, { deadline: { atUnixMs: Date.now() + 60_000 } })
    .catch((error) => error)
  return { asked, answer }
}

it('the first call after a restore goes on under the new id', async () => {
  expect(await callWhenGateFinds('new')).toMatchObject({
    asked: ['old', 'new'],
    answer: { heardBy: 'the group' },
  })
})

it('a group that the gate still does not expect is not asked twice', async () => {
  expect(await callWhenGateFinds('old')).toMatchObject({
    asked: ['old'],
    answer: { code: 'UNAVAILABLE' },
  })
})
