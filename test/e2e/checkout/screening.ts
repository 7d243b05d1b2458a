/** The rules of docs/reference/rules.md about screening and reviews. */
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { invalidRulesNote, usualRules } from '../../../buyer/config.ts'
import { refusedMessage } from '../../../common/purchase-states.ts'
import { eventually, until } from '../../../platform/until.ts'
import { command } from '../commands.ts'
import { kill, startAgain } from '../outages.ts'
import { usd } from '../../../operations/demo/people.ts'
import { newBuyer, newSeller } from '../people.ts'
import { begin, type Market, offer, outcomeOf, paymentOf, rule, voidByHand } from './market.ts'

export function screeningRules(market: () => Market): void {
  /** A new buyer, and an item of which there are five, at 900.00. */
  async function scene() {
    const { report } = market()
    const item = await offer(await newSeller(report), { price: usd(90_000) })
    const buyer = await newBuyer(report)
    return { buyer, item, left: async () => (await buyer.getItem(item.id)).quantity }
  }
  const screening = (...words: string[]) => command(market(), 'screening', ...words)
  const dear = 'purchase.highestPrice > 80000 && account.ageSeconds < 3600'

  it('a declined purchase never uses its card; only the operator sees why [G1, G2, G6]', async () => {
    await market().useRules(rule(dear, 'decline'))
    const { buyer, item, left } = await scene()
    const problem = await begin(buyer, item.id).catch((error) => error)
    expect(problem).toMatchObject({ status: 402, code: 'PURCHASE_REFUSED', detail: refusedMessage })
    const id = problem.body.purchaseId
    expect(JSON.stringify(await buyer.getPurchase(id))).not.toMatch(/my rule|screening|facts/)
    expect(await paymentOf(market(), id)).not.toHaveProperty('last4')
    expect([await left(), (await buyer.cart()).lines.length]).toEqual([5, 1])
    expect((await screening('list', '--all')).stdout).toMatch(
      new RegExp(`${id}.*my rule +declined`),
    )
    expect((await screening('show', id)).stdout).toContain('purchase.highestPrice = 90000')
  })

  it('a file that is wrong does not replace the rules [G2]', async () => {
    await market().useRules(rule('purchase.totl > 1', 'allow'))
    const { buyer, item } = await scene()
    await expect(begin(buyer, item.id)).rejects.toMatchObject({ code: 'PURCHASE_REFUSED' })
    const { agora, rulesFile } = market()
    const saysSo = async (url: string) =>
      (await (await fetch(`${url}/readyz`)).text()).includes('"screening":{"ready":true}')
    for (const url of market().report.buyers) await until(() => saysSo(url), 'the server says so')
    await eventually(() =>
      expect(agora(['status']).stdout.split(invalidRulesNote).length - 1).toBe(2),
    )
    await eventually(() => expect(agora(['doctor']).stdout).toContain(invalidRulesNote))
    for (const what of ['buyer-0', '--rolling']) {
      expect(agora(['restart', what]).stderr).toContain('Nothing was restarted')
    }
    expect(agora(['up', '--data-dir', `${rulesFile}.data`])).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/totl.*Nothing was started/s),
    })
  })

  it('a purchase whose authorization is voided during its review says so [P20]', async () => {
    await market().useRules(rule(dear, 'review'))
    const { buyer, item, left } = await scene()
    const waiting = await begin(buyer, item.id)
    await voidByHand(market(), waiting.id)
    const told = expect.stringContaining('cancelled at the payment service')
    const { stdout, stderr } = await screening('approve', waiting.id)
    expect(stdout + stderr).toEqual(told)
    expect((await outcomeOf(buyer, waiting)).failure?.message).toEqual(told)
    expect(await left()).toBe(5)
    const logs = [0, 1].map((n) => readFileSync(market().directory.logPath(`buyer-${n}`), 'utf8'))
    expect(logs.join('')).toMatch(new RegExp(`${waiting.id}.*900.00 USD.*VOIDED`))
  })

  it('a review holds units and money until a person decides [G4, G5, P18]', async () => {
    await market().useRules(rule(dear, 'review'))
    const [{ buyer, item, left }, other] = [await scene(), await newBuyer(market().report)]
    const [good, bad] = [await begin(buyer, item.id, 2), await begin(other, item.id, 1)]
    expect([good.state, bad.state, await left()]).toEqual(['review', 'review', 2])
    expect(await paymentOf(market(), good.id)).toMatchObject({
      status: 'AUTHORIZED',
      amount: 180_000,
    })
    expect((await screening('list')).stdout).toMatch(
      new RegExp(`${bad.id}.*\\n${good.id}.*refused at`),
    )
    await eventually(() => expect(market().agora(['status']).stdout).toContain('2 under review'))
    // So no server has the cards any more.
    kill(market(), 'buyer-0', 'buyer-1')
    await startAgain(market(), 'buyer-0', 'buyer-1')

    expect((await screening('approve', good.id)).status).toBe(0)
    expect((await screening('refuse', bad.id, '--note', 'a stolen card')).status).toBe(0)
    expect((await outcomeOf(buyer, good)).state).toBe('completed')
    expect((await outcomeOf(other, bad)).failure).toEqual({
      code: 'PURCHASE_REFUSED',
      message: refusedMessage,
    })
    expect(await paymentOf(market(), good.id)).toMatchObject({
      status: 'APPROVED',
      amount: 180_000,
    })
    expect(await paymentOf(market(), bad.id)).toMatchObject({ status: 'VOIDED' })
    expect(await left()).toBe(3)
    expect((await screening('show', bad.id)).stdout).toContain('a stolen card')
    expect((await screening('refuse', good.id)).status).toBe(5)
  })

  it('the time limit decides if nobody does, as the rules said at the time [G5]', async () => {
    const waiting = []
    for (const atLimit of ['approve', 'refuse']) {
      const review = `{limitMinutes: 0.05, atLimit: ${atLimit}}`
      await market().useRules(rule(dear, 'review', { review }))
      const { buyer, item } = await scene()
      waiting.push({ buyer, purchase: await begin(buyer, item.id) })
    }
    const ended = await Promise.all(
      waiting.map(({ buyer, purchase }) => outcomeOf(buyer, purchase)),
    )
    expect(ended.map(({ state }) => state)).toEqual(['completed', 'failed'])
    expect((await screening('show', ended[0]?.id ?? '')).stdout).toContain('by the time limit')
  })

  it('a rule whose facts cannot be had does what it says for that [G3]', async () => {
    await market().useRules(
      rule('purchase.total / seller.unitsSold > 0', 'allow', { ifUnknown: 'decline' }),
    )
    const { buyer, item } = await scene()
    const problem = await begin(buyer, item.id).catch((error) => error)
    expect((await screening('show', problem.body.purchaseId)).stdout).toContain(
      'its facts were unknown',
    )
  })

  it('new rules are tried on past purchases, with the facts of their time [G8]', async () => {
    await market().useRules(readFileSync(usualRules, 'utf8'))
    const { buyer, item } = await scene()
    const ids: string[] = []
    for (const _ of [1, 2, 3]) ids.push((await outcomeOf(buyer, await begin(buyer, item.id))).id)
    const file = `${market().rulesFile}.tried`
    writeFileSync(
      file,
      rule(`account.id == ${(await buyer.me()).id} && account.purchases == 2`, 'review'),
    )
    const { fired, changes } = JSON.parse((await screening('test', file, '--json')).stdout)
    expect(fired).toEqual([{ rule: 'my rule', purchases: 1, completed: 1 }])
    expect(changes).toContainEqual({ id: ids[1], before: 'allow', now: 'review', rule: 'my rule' })
    expect((await buyer.getPurchase(ids[1] ?? '')).state).toBe('completed')
    writeFileSync(file, rule('account.age > 1', 'review'))
    expect(market().agora(['screening', 'test', file])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('age'),
    })
  })
}
