/** The variable for the mails to the operator. */
import { isEmail } from '../../../common/office/mail.ts'
import type { ConfigReader } from '../../../platform/config-reader.ts'
import { tidyEmail } from '../../../roles/api/email-address.ts'

export function noticesConfig(read: ConfigReader): { readonly operatorEmail: string | undefined } {
  const typed = read.optional('OPERATOR_EMAIL')
  const operatorEmail = typed && tidyEmail(typed)
  if (operatorEmail !== undefined && !isEmail(operatorEmail)) {
    read.refuse('OPERATOR_EMAIL', 'an address such as ann@example.com')
  }
  return { operatorEmail }
}
