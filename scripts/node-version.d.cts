/** The oldest Node that Agora accepts, such as `26.12.1`. */
export const nodeMin: string
/** `version` has three parts, and no leading `v`. */
export function isTooOld(version: string): boolean
export function exitIfNodeIsTooOld(): void
