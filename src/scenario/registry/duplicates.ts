/** Throws if two systems, or one system twice, declare the same key: joining their tables would hide one of them. */
export function rejectDuplicates<Table>(
  what: string,
  bySystem: Readonly<Record<string, Table>>,
  keysOf: (table: Table) => readonly (string | number)[],
): void {
  const owners = new Map<string | number, string>()
  for (const [system, table] of Object.entries(bySystem))
    for (const key of keysOf(table)) {
      const first = owners.get(key)
      if (first !== undefined) {
        const by = first === system ? `twice by ${system}` : `by both ${first} and ${system}`
        throw new Error(`The ${what} “${key}” is declared ${by}.`)
      }
      owners.set(key, system)
    }
}
