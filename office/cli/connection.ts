/** What a running command has. It calls the groups itself, without an office's server. */
import type { Currency } from '../../common/money.ts'
import type { Groups } from '../../roles/server/groups.ts'
import type { OfficeCall } from '../work/office.ts'

export type Connection = Groups &
  Currency & {
    readonly json: boolean
    /** For one view or action of the office. */
    call(): OfficeCall
  }
