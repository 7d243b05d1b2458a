import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { NewerData } from '../../../common/newer-data.ts'
import { openHome } from '../../../integrations/consortium/http.ts'
import { routesForPartners } from '../../../integrations/consortium/routes.ts'
import { serveApp } from '../../../platform/http/testing.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { givenTo, newCluster, withSettings } from '../cluster.ts'
import { environmentOf } from '../processes/environment.ts'
import { ClusterDirectory } from '../directory.ts'
import { environmentIn, markRehearsal } from './rehearsal.ts'

afterEach(() => vi.unstubAllEnvs())

const real = {
  CLUSTER_SECRET: 'the real secret, real',
  BUYER_SERVERS: 'real.example:5020',
  DATABASE_URL: 'postgres://real.example/agora',
  SMTP_URL: 'smtp://real.example',
  MAIL_FROM: 'shop@real.example',
  CONSORTIUM: `nord https://real.example ${'A'.repeat(43)} 10`,
  OTEL_EXPORTER_OTLP_ENDPOINT: 'https://real.example',
  BACKUP_DIR: '/real',
  PRODUCT_GROUPS: '3',
}

it('a rehearsal gets nothing of the real marketplace, also when its settings are read again', () => {
  for (const [name, value] of Object.entries(real)) vi.stubEnv(name, value)
  const directory = new ClusterDirectory(temporaryFolder())
  markRehearsal(directory, { ...real, CURRENCY: 'EUR' })
  const started = newCluster(directory.path, {})
  for (const cluster of [started, withSettings(started, real)]) {
    const ofProcess: Record<string, unknown> = {
      ...real,
      ...givenTo(cluster),
      ...environmentOf(cluster, 'buyers'),
    }
    expect(Object.entries(real).filter(([name, value]) => ofProcess[name] === value)).toEqual([])
    expect(cluster.config).toMatchObject({ currency: 'EUR', backups: undefined, partners: [] })
  }
})

it('a rehearsal calls no partner, whatever its data says', async () => {
  const answer = vi.fn((_, response) => response.end())
  const partner = createServer(answer).listen(0, '127.0.0.1')
  onTestFinished(() => void partner.close())
  await once(partner, 'listening')
  const directory = new ClusterDirectory(temporaryFolder())
  const call = () => {
    const logger = createLogger({ name: 'test', level: 'silent' })
    const home = openHome(newCluster(directory.path, {}).config, logger)
    const url = `http://127.0.0.1:${(partner.address() as AddressInfo).port}`
    const limits = { deadline: { atUnixMs: Date.now() + 60_000 }, answerMaxBytes: 10 }
    return home
      .send(url, { method: 'GET', target: '/', headers: {}, body: '' }, limits)
      .finally(home.close)
  }
  expect(await call()).toMatchObject({ status: 200 })
  markRehearsal(directory, {})
  await expect(call()).rejects.toThrow('a rehearsal calls nobody')
  expect(answer).toHaveBeenCalledOnce()
})

it("a rehearsal fetches no partner's picture", async () => {
  const answer = vi.fn((_, response) => response.status(404).end())
  const partner = await serveApp((app) => void app.use(answer))
  onTestFinished(() => partner.close(0))
  const directory = new ClusterDirectory(temporaryFolder())
  const home = { partners: [{ name: 'nord', urls: [partner.url] }], clock: { steadyMs: () => 0 } }
  const watch = { home, known: async () => home } as never
  const askForPicture = async () => {
    const { config } = newCluster(directory.path, {})
    const server = await serveApp(routesForPartners(watch, { groups: [] } as never, config).serve)
    await fetch(`${server.url}/pictures/nord/${'a'.repeat(64)}`).finally(() => server.close(0))
  }
  await askForPicture()
  expect(answer).toHaveBeenCalledOnce()
  markRehearsal(directory, {})
  await askForPicture()
  expect(answer).toHaveBeenCalledOnce()
})

it('the settings of a later release are refused', () => {
  const directory = new ClusterDirectory(temporaryFolder())
  markRehearsal(directory, {})
  writeFileSync(directory.rehearsalSettings, '{"version":2}')
  expect(() => environmentIn(directory, {})).toThrow(NewerData)
})
