/** The stored data of an older version, migrated, as the audit sees it without any replica. */
import { copyFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Client } from 'pg'
import { customersApplication } from '../../../db-customers/application.ts'
import { productsApplication } from '../../../db-products/application.ts'
import { Findings } from '../../../operations/audit/findings.ts'
import type { GroupViews } from '../../../operations/audit/group.ts'
import type { Sources } from '../../../operations/audit/sources.ts'
import { subjectsOf } from '../../../operations/audit/subjects.ts'
import { auditedPayment } from '../../../payment-soap/ledger-pages.ts'
import { Payments } from '../../../payment-soap/payments.ts'
import { pageKeysMax } from '../../../replication/audit/service.ts'
import { keysSql, recordsSql, type View } from '../../../replication/audit/views.ts'
import type { Application } from '../../../replication/state-machine/application.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { type Group, groups, loadOldData, oldFile } from '../upgrade/old-data.ts'

const applications = {
  customers: customersApplication() as unknown as Application<never>,
  products: productsApplication('USD') as unknown as Application<never>,
}

export type Databases = Readonly<Record<Group, Client>>

/** The databases must be empty. */
export async function loadMarket(databases: Databases, version: number): Promise<void> {
  for (const group of groups) {
    await loadOldData(databases[group], group, version)
    await SqlStateMachine.open(databases[group], applications[group])
  }
}

/** Empty for the versions whose ledger was not stored. */
export function loadLedger(version: number, folder: string): Promise<Payments> {
  const [stored, path] = [oldFile(version, 'ledger.jsonl'), join(folder, 'ledger.jsonl')]
  if (existsSync(stored)) copyFileSync(stored, path)
  const rules = { currency: 'USD', approvalRate: 1, seed: 1, nowUnixMs: Date.now }
  return Payments.open({ ...rules, path, failed: (error) => Promise.reject(error) })
}

async function viewsOf(client: Client, group: Group): Promise<GroupViews> {
  const viewCalled = (name: string) => applications[group].audit?.[name] as View
  const texts = async (sql: string, values: unknown[]): Promise<string[]> =>
    (await client.query(sql, values)).rows.map(({ text }) => text)
  const [nowMs] = await texts('SELECT unix_ms AS text FROM state.group_time', [])
  return {
    nowMs: Number(nowMs),
    keys: (name, after) => texts(keysSql(viewCalled(name)), [after, pageKeysMax]),
    read: async (name, keys) =>
      (await texts(recordsSql(viewCalled(name)), [keys])).map((json) => new Map([[group, json]])),
  }
}

/** All that the views show, as JSON. */
export async function allRecords(databases: Databases): Promise<string> {
  const texts: string[] = []
  for (const group of groups) {
    const views = await viewsOf(databases[group], group)
    for (const name of Object.keys(applications[group].audit ?? {})) {
      const records = await views.read(name, await views.keys(name, ''))
      texts.push(...records.flatMap((copies) => [...copies.values()]))
    }
  }
  return texts.join('\n')
}

export async function auditOf(
  databases: Databases,
  payments: Payments,
  stripe?: Sources['stripe'],
): Promise<Findings> {
  const sources: Sources = {
    stripe,
    customers: await viewsOf(databases.customers, 'customers'),
    products: [await viewsOf(databases.products, 'products')],
    ledger: {
      references: async (from) => payments.references(from, pageKeysMax),
      payments: async (ids) =>
        (await payments.find(ids)).map((one) => (one ? auditedPayment(one) : null)),
    },
    lostOf: async () => [],
    currency: 'USD',
    decimals: 2,
  }
  const findings = new Findings({ patienceMs: 0 })
  for (const subject of subjectsOf(sources)) await findings.goThrough(subject)
  return findings
}
