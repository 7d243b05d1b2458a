/**
 * Lets several groups keep their tables in one database. Agora's SQL names the schemas `state` and
 * `replica`, and PostgreSQL has no aliases for schemas. So the names are replaced on the way out.
 */

/** Comments and strings come first, so that nothing in them is taken for a name. */
const tokens =
  /--.*|'[^']*'(?:::reg\w+)?|(?<![\w."])(?:state|replica)(?=\.)|(?<=\b(?:SCHEMA(?: IF(?: NOT)? EXISTS)?|RENAME TO) )(?:state|replica)\b/g

/** With `customers_`, `state.accounts` becomes `customers_state.accounts`. Values stay as they are. */
export function withSchemaPrefix(sql: string, prefix: string): string {
  return sql.replace(tokens, (token: string, at: number) => {
    if (token.startsWith('--')) return token
    if (!token.startsWith("'")) return `${prefix}${token}`
    const isName =
      !token.endsWith("'") || /\bto_reg\w+\($/.test(sql.slice(Math.max(at - 20, 0), at))
    return isName ? token.replace(/^'(?=(state|replica)\b)/, `'${prefix}`) : token
  })
}
