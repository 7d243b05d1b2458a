import { expect, it } from 'vitest'
import { KeyedQueues, TaskQueue } from './task-queue.ts'

it('runs a limited number of tasks, keeps a limited number waiting, and refuses the rest', async () => {
  const queue = new TaskQueue(2, 1)
  const finish: (() => void)[] = []
  const started: number[] = []
  const task = (id: number) => () => {
    started.push(id)
    return new Promise<number>((resolve) => finish.push(() => resolve(id)))
  }
  const runs = [1, 2, 3].map((id) => queue.run(task(id)))
  await expect(queue.run(task(4))).rejects.toMatchObject({ code: 'OVERLOADED', definite: true })
  expect(started).toEqual([1, 2])
  finish[0]?.()
  expect(await runs[0]).toBe(1)
  await expect.poll(() => started).toEqual([1, 2, 3])
  finish[1]?.()
  finish[2]?.()
  expect(await Promise.all(runs)).toEqual([1, 2, 3])
})

it('lets owners take turns, and refuses a task of the one that has most', async () => {
  const queue = new TaskQueue(1, 3)
  const order: string[] = []
  const add = (name: string, owner: string) =>
    queue
      .run(async () => order.push(name), owner)
      .catch(({ code }) => order.push(`${name} ${code}`))
  const runs = ['a1', 'a2', 'a3', 'a4', 'b1', 'a5'].map((name) => add(name, name.charAt(0)))
  await Promise.all(runs)
  const refused = ['a4 OVERLOADED', 'a5 OVERLOADED']
  expect(order.filter((name) => !refused.includes(name))).toEqual(['a1', 'a2', 'b1', 'a3'])
  expect(order).toHaveLength(6)
})

it('has room again after a failed task', async () => {
  const queue = new TaskQueue(1, 0)
  await expect(queue.run(() => Promise.reject(new Error('no')))).rejects.toThrow('no')
  expect(await queue.run(async () => 1)).toBe(1)
})

it('runs the tasks of one key in order, failures or not, beside those of other keys', async () => {
  const queues = new KeyedQueues()
  const order: string[] = []
  const task =
    (name: string, fails = false) =>
    async () => {
      order.push(`${name} begins`)
      await new Promise((resolve) => setImmediate(resolve))
      order.push(`${name} ends`)
      if (fails) throw new Error(name)
    }
  const outcomes = await Promise.allSettled([
    queues.run('a', task('a1', true)),
    queues.run('a', task('a2')),
    queues.run('b', task('b1')),
  ])
  expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'fulfilled'])
  expect(order.filter((line) => line.startsWith('a'))).toEqual([
    'a1 begins',
    'a1 ends',
    'a2 begins',
    'a2 ends',
  ])
  expect(order.indexOf('b1 begins')).toBeLessThan(order.indexOf('a1 ends'))
})
