/** All that an operator can set while the marketplace runs. */
import type { ComponentType } from 'preact'
import { useEffect } from 'preact/hooks'
import type { SettingsBody } from '../../../office/api/marketplace-bodies.ts'
import { Loaded } from '../../kit/loading.tsx'
import { adopt, call } from '../office.ts'
import { Tabbed } from '../parts/layout.tsx'
import { useView } from '../views.ts'
import { Categories } from './categories.tsx'
import { Front } from './front.tsx'
import { General } from './general.tsx'
import { LegalPages } from './legal.tsx'
import { Operators } from './operators.tsx'
import { Receipts } from './receipts.tsx'
import './settings.css'

export function SettingsPage() {
  const view = useView('', () => call('GET /v1/settings'))
  useEffect(() => {
    if (view.value) adopt(view.value)
  }, [view.value])
  const loaded = (Part: ComponentType<{ readonly settings: SettingsBody }>) => (
    <Loaded from={view}>{(settings) => <Part settings={settings} />}</Loaded>
  )
  const tabs = [
    { name: 'general', text: 'General', content: loaded(General) },
    { name: 'front', text: 'Front page', content: loaded(Front) },
    { name: 'categories', text: 'Categories', content: loaded(Categories) },
    { name: 'legal', text: 'Legal pages', content: loaded(LegalPages) },
    { name: 'receipts', text: 'Receipts', content: <Receipts /> },
    { name: 'operators', text: 'Operators', content: <Operators /> },
  ]
  return <Tabbed title="Settings" tabs={tabs} />
}
