/** Commander's error, without the arguments that it repeats. One too many may be a password. */
export function withoutSurplus(error: string): string {
  return error.replace(/^(error: too many arguments.*? but got \d+): .*/s, '$1.\n')
}
