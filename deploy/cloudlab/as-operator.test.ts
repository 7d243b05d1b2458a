import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { rememberCurrency, rememberedCurrency } from '../../platform/currency-config.ts'
import { linux, needs, root } from '../../platform/testing/needs.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'

it('a command of the operator counts money with the stored decimals', needs(linux, root), () => {
  const [DATA_DIR, seen] = [temporaryFolder(), temporaryFolder()]
  const forints = { currency: 'HUF', currencyDecimals: 0, areDecimalsChosen: true } as const
  rememberCurrency(DATA_DIR, forints)
  const script = assetPath('deploy/cloudlab/machine/as-operator.sh')
  const copy = ['sh', '-c', 'cp -R "$DATA_DIR/." "$0"', seen]
  execFileSync(script, ['root', ...copy], { env: { ...process.env, DATA_DIR } })
  expect(rememberedCurrency(seen, 'HUF')).toEqual(forints)
})
