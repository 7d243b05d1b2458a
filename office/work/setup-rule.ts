/**
 * Copies `sellersNeedSetup` from the customers group to each products group, which enforces it.
 * Offices compare the values from time to time. So the setting also reaches a group that was down,
 * is new, or was restored.
 */
import { HOUSE_SELLER } from '../../common/ids.ts'
import { type ProductGroup, unkeyedContext } from '../../roles/server/groups.ts'
import type { OfficeCall } from './office.ts'

/** What the group must be told. Undefined: it has the setting. */
async function dueAt(
  call: OfficeCall,
  group: ProductGroup,
  context: { readonly local?: true },
): Promise<boolean | undefined> {
  const own = await group.getSetup({ context, sellerId: HOUSE_SELLER }, call.withDeadline())
  const settings = await call.office.customers.getSettings({ context }, call.withDeadline())
  const isRequired = settings.sellersNeedSetup ?? false
  return own.isRequired === isRequired ? undefined : isRequired
}

/** It compares again after each write, which may have undone another office's later one. */
async function tell(call: OfficeCall, group: ProductGroup): Promise<void> {
  for (;;) {
    const isRequired = await dueAt(call, group, {})
    if (isRequired === undefined) return
    await group.setSetupRule({ context: unkeyedContext(), isRequired }, call.withDeadline())
  }
}

export async function tellSetupRule(call: OfficeCall): Promise<void> {
  await Promise.all(call.office.productGroups.map((group) => tell(call, group)))
}

/** Resolves with the number of groups for which it has failed. */
export async function syncSetupRule(call: OfficeCall): Promise<number> {
  const results = await Promise.allSettled(
    call.office.productGroups.map(async (group) => {
      // A local read does not wake an idle group.
      if ((await dueAt(call, group, { local: true })) !== undefined) await tell(call, group)
    }),
  )
  return results.filter(({ status }) => status === 'rejected').length
}
