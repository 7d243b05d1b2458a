import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it } from 'vitest'
import { loadConfig } from '../../platform/config.ts'
import { clusterConfig } from '../config.ts'
import { checkMail } from './mail.ts'

const settings = {
  CLUSTER_SECRET: 'sixteen letters!',
  MAIL_FROM: 'shop@shop.example',
  SHOP_URLS: 'https://shop.example',
}

it('says whether the mail server answers, and never its login', async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const SMTP_URL = `smtp://Ab3:xY9@127.0.0.1:${(server.address() as AddressInfo).port}`
  const config = loadConfig(clusterConfig, { ...settings, SMTP_URL })
  const whileOpen = await checkMail(config)
  await once(server.close(), 'close')
  const afterwards = await checkMail(config)

  expect(whileOpen).toMatchObject([
    { level: 'ok', found: expect.stringContaining('takes connections') },
    { level: 'warning', found: expect.stringContaining('Set DESK_URLS') },
  ])
  expect(afterwards[0]).toMatchObject({
    level: 'warning',
    found: expect.stringContaining('does not answer'),
  })
  expect(JSON.stringify([whileOpen, afterwards])).not.toMatch(/Ab3|xY9/)
})
