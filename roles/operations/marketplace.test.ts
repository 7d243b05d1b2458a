import { expect, it } from 'vitest'
import { shopConfig } from '../config.ts'
import * as marketplace from './marketplace.ts'
import { fakeGroups, goneGroups } from '../testing/fake-groups.ts'
import { roleOptions, serveInTest, testConfig } from '../testing/role.ts'
import { badFields, type Served } from '../testing/serve.ts'
import { addOperations, roleServer } from '../server/add-operations.ts'
import type { Groups } from '../server/groups.ts'

function server(groups: Groups): Promise<Served> {
  const options = roleOptions('BUYER', groups, testConfig(shopConfig, { CATEGORY_NAMES: '1=Tea' }))
  return serveInTest('buyer', options.config, (api) =>
    addOperations(api, roleServer(options), [marketplace]),
  )
}

it('while the customers group is down, the name is the default, and categories are unknown', async () => {
  const { http } = await server(goneGroups())
  expect((await http.get('/v1/marketplace')).data).toEqual({ name: 'Agora', pages: [] })
  expect((await http.get('/v1/categories')).status).toBe(503)
  // It may well have the page.
  expect((await http.get('/v1/marketplace/pages/terms')).data.code).toBe('UNAVAILABLE')
})

it('what cannot be the name of a page is refused', async () => {
  const { http } = await server(fakeGroups())
  expect(badFields((await http.get('/v1/marketplace/pages/Terms%20!')).data)).toEqual(['slug'])
})
