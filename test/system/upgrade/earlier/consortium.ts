/** A consortium of the upgraded marketplace, sud, and of nord, which stays at 0.2.0. */
import { afterAll, beforeAll, describe } from 'vitest'
import { firstPort } from '../../../../platform/testing/ports.ts'
import {
  type ClusterOptions,
  startCluster,
  type TestCluster,
} from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { patientWith } from '../../../e2e/patience.ts'
import { releases } from '../../../releases.ts'
import type { Installation } from '../installation.ts'
import { copiesMax, partnerTests } from '../older/partner.ts'
import { asPartnerOf, buildRelease, type Marketplace, type Release } from '../release.ts'
import { loginSettings } from '../rolling.ts'

const secret = 'a secret for tests, and for nothing else'
const atSud = { name: 'sud', secret, basePort: firstPort }
const atNord = { name: 'nord', secret: `${secret} in nord`, basePort: firstPort + 250 }

function optionsOf(own: Marketplace, other: Marketplace): ClusterOptions {
  const options = asPartnerOf(own, other)
  const environment = {
    ...options.environment,
    CONSORTIUM_ITEMS_MAX: String(copiesMax),
    ...loginSettings,
    ...patientWith('hold', 'partnerSilence'),
  }
  return { ...options, environment }
}

export const withOldPartner: ClusterOptions = optionsOf(atSud, atNord)

/** The installation must have been started `withOldPartner`. */
export function oldPartnerTests(sud: () => Installation): void {
  describe('a partner that runs 0.2.0', () => {
    let release: Release
    let partner: TestCluster
    beforeAll(async () => {
      release = buildRelease(releases['0.2.0'])
      const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
      partner = await startCluster({ ...optionsOf(atNord, atSud), flags, version: release.folder })
    })
    afterAll(async () => {
      await partner?.remove()
      release?.remove()
    })
    partnerTests(() => ({ cluster: sud().cluster, partner, release }))
  })
}
