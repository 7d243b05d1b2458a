/** Every call of the customers group. The capabilities declare them (declare.ts). */
import type { CommandOf } from '../replication/replica/declarations.ts'
import { accountCalls } from './accounts/calls.ts'
import { codeCalls } from './accounts/codes.ts'
import { hiddenQueries } from './accounts/hidden.ts'
import { passwordCalls } from './accounts/passwords.ts'
import { signUpCalls } from './accounts/unproven.ts'
import { addressCalls } from './addresses/calls.ts'
import { bindingCalls } from './binding.ts'
import { cartCalls } from './carts/calls.ts'
import { savedCartQueries } from './carts/saved.ts'
import { workClaimCalls } from './claims.ts'
import { deletionCalls } from './deletion/calls.ts'
import { lostPaymentCalls } from './lost-payments/calls.ts'
import { linkCalls } from './mail/links.ts'
import { recoveryCalls } from './mail/recovery.ts'
import { resetCalls } from './mail/resets.ts'
import { sendingCalls } from './mail/sending.ts'
import { managedAccountQueries } from './office/accounts.ts'
import { accountSearchQueries } from './office/search.ts'
import { actionCalls } from './office/actions.ts'
import { operatorCalls } from './office/operators.ts'
import { overviewQueries } from './office/overview.ts'
import { standingCalls } from './office/standing.ts'
import { totpCalls } from './office/totp.ts'
import { advanceCalls } from './purchases/advance.ts'
import { claimCalls } from './purchases/claims.ts'
import { lineageQueries } from './purchases/lineage.ts'
import { openCalls } from './purchases/open.ts'
import { purchaseQueries } from './purchases/queries.ts'
import { unpaidCalls } from './purchases/unpaid.ts'
import { queueCalls } from './queue/calls.ts'
import { refundCalls } from './refunds/calls.ts'
import { refundQueries } from './refunds/queries.ts'
import { reportCalls } from './reports/calls.ts'
import { screeningCalls } from './screening/calls.ts'
import { sessionCalls } from './sessions/calls.ts'
import { sessionQueries } from './sessions/queries.ts'
import { settingsCalls } from './settings/calls.ts'
import { shopCalls } from './shops/calls.ts'
import { lookAlikeQueries } from './shops/look-alikes.ts'
import { oldLogoCalls } from './shops/old-logos.ts'
import { shopQueries } from './shops/queries.ts'

export const customersCalls = {
  ...accountCalls,
  ...codeCalls,
  ...signUpCalls,
  ...hiddenQueries,
  ...passwordCalls,
  ...sessionCalls,
  ...sessionQueries,
  ...cartCalls,
  ...savedCartQueries,
  ...addressCalls,
  ...openCalls,
  ...advanceCalls,
  ...claimCalls,
  ...unpaidCalls,
  ...purchaseQueries,
  ...lineageQueries,
  ...screeningCalls,
  ...queueCalls,
  ...refundCalls,
  ...refundQueries,
  ...lostPaymentCalls,
  ...workClaimCalls,
  ...deletionCalls,
  ...linkCalls,
  ...resetCalls,
  ...recoveryCalls,
  ...sendingCalls,
  ...reportCalls,
  ...shopCalls,
  ...oldLogoCalls,
  ...shopQueries,
  ...lookAlikeQueries,
  ...settingsCalls,
  ...operatorCalls,
  ...totpCalls,
  ...overviewQueries,
  ...managedAccountQueries,
  ...accountSearchQueries,
  ...standingCalls,
  ...actionCalls,
  ...bindingCalls,
}

/** What stands in the log, as JSON. */
export type CustomersCommand = CommandOf<(typeof customersCalls)[keyof typeof customersCalls]>
