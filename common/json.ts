/** `JSON.parse` for text that may be anything. Undefined: it is not JSON. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Far more than Agora's own files have, and far less than overflows a stack. */
export const JSON_DEPTH_MAX = 32

/** Like jsonIn. Undefined also if it is nested deeper than JSON_DEPTH_MAX. */
export function shallowJsonIn(text: string): unknown {
  return nestsDeeperThan(text, JSON_DEPTH_MAX) ? undefined : jsonIn(text)
}

/** Finds out without parsing, which needs memory for every level. */
export function nestsDeeperThan(json: string, depthMax: number): boolean {
  let depth = 0
  let isInString = false
  for (let at = 0; at < json.length; at += 1) {
    const character = json[at]
    if (character === '"') isInString = !isInString
    else if (isInString) at += character === '\\' ? 1 : 0
    else if (character === '[' || character === '{') depth += 1
    else if (character === ']' || character === '}') depth -= 1
    if (depth > depthMax) return true
  }
  return false
}
