/** The routes about the marketplace's settings, its logo and its legal pages. */
import * as operations from '../api/operations/settings.ts'
import * as work from '../work/settings.ts'
import type { Routes } from './routes.ts'

export function addSettingsRoutes(route: Routes): void {
  route(operations.getSettings, work.getSettings)
  route(operations.changeSettings, (call, input) => work.changeSettings(call, input.body))
  route(operations.setLogo, (call, input) => work.setLogo(call, input.body.base64))
  route(operations.removeLogo, work.removeLogo)
  route(operations.changeFrontPage, (call, input) => work.changeFrontPage(call, input.body))
  route(operations.getLegalPage, (call, { params }) => work.getLegalPage(call, params.slug))
  route(operations.setLegalPage, (call, input) =>
    work.setLegalPage(call, input.params.slug, input.body),
  )
  route(operations.removeLegalPage, (call, { params }) => work.removeLegalPage(call, params.slug))
}
