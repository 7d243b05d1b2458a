/** Warns a seller who lacks shipping terms or legal details. For pages that put items on sale. */
import type { SetupStep } from '../../common/office/settings.ts'
import type { SetupBody } from '../../seller/api/orders.ts'
import { Notice } from '../kit/components.tsx'
import { useLoad } from '../kit/loading.tsx'
import { listed } from '../kit/words.ts'
import { seller, session } from './seller.ts'

const setupLinks = {
  shipping: { href: '/shipping', text: 'Set shipping rates' },
  legalDetails: { href: '/balance/details', text: 'Enter legal details' },
  bank: { href: '/balance/details', text: 'Enter a bank account' },
} as const

const risks: Readonly<Record<SetupStep, string>> = {
  shipping: 'you ship anywhere for free',
  legalDetails: 'your receipts have no legal details',
}

const stepTexts = { shipping: 'shipping rates', legalDetails: 'legal details' }

const needs = (steps: readonly SetupStep[]): string => listed(steps.map((step) => stepTexts[step]))

/** Undefined until it is loaded. */
export function useSetup(): SetupBody | undefined {
  return useLoad('', () => session.call(seller.setup)).value
}

/** Whether the marketplace keeps this seller's items off sale. */
export const isHeldBack = (setup: SetupBody | undefined): boolean =>
  setup?.isRequired === true && setup.missing.length > 0

/** Nothing once both are there. */
export function SetupNotice() {
  const setup = useSetup()
  return setup ? <SetupLine setup={setup} /> : null
}

/** One line, so that a table keeps its room. `lacksBank`: it asks for a bank account, too. */
export function SetupLine(props: { readonly setup: SetupBody; readonly lacksBank?: boolean }) {
  const { setup, lacksBank = false } = props
  const steps = [...setup.missing, ...(lacksBank ? (['bank'] as const) : [])]
  if (steps.length === 0) return null
  const links = steps.map((step) => (
    <a key={step} href={setupLinks[step].href}>
      {setupLinks[step].text}
    </a>
  ))
  return (
    <section class="setup-line" aria-label="Finish your setup">
      <Notice tone={setup.missing.length > 0 ? 'warning' : 'plain'} action={links}>
        {setupText(setup)}
      </Notice>
    </section>
  )
}

export function setupText({ missing, isRequired }: SetupBody): string {
  if (missing.length === 0) return 'The marketplace keeps your money until you say where it goes.'
  if (isRequired) return `Your products are not for sale until you have ${needs(missing)}.`
  return `So far, ${listed(missing.map((step) => risks[step]))}.`
}

/** Stands beside a "Publish" that is off. The notice may be a screen away. */
export function WhyHeldBack({ setup }: { readonly setup: SetupBody | undefined }) {
  if (!setup || !isHeldBack(setup)) return null
  return <small class="muted">You can publish once you have {needs(setup.missing)}.</small>
}
