/** The command `./agora stripe check`. */
import type { Command } from 'commander'

const help = `
It reads STRIPE_SECRET_KEY, STRIPE_MARKETPLACE and CURRENCY, and needs no running cluster.
Stripe's page cannot be paid through its API, so it prints four links and waits until you have
paid each with a test card. See docs/operating/stripe.md.
Exit codes: 0 all is as Agora expects, 2 a live key or a wrong setting, 5 a check has failed,
7 Stripe does not answer, or refuses the key.`

export function addStripeCommands(program: Command): void {
  program
    .command('stripe')
    .description('try the payment provider Stripe')
    .command('check')
    .description('check with a test-mode key that Stripe does what Agora relies on')
    .option('--unattended', 'skip the checks for which somebody must pay')
    .addHelpText('after', help)
    .action(async (flags) => {
      const { printCheck } = await import('./print.ts')
      process.exitCode = await printCheck(flags)
    })
}
