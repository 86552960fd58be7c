/** `*` stands for any run of characters; everything else for itself. */
export function matcher(pattern: string): (name: string) => boolean {
  const parts = pattern.split('*')
  return (name) => {
    const first = parts[0] as string
    const last = parts[parts.length - 1] as string
    if (parts.length === 1) return name === pattern
    if (!name.startsWith(first) || !name.endsWith(last) || name.length < first.length + last.length)
      return false
    let from = first.length
    for (const part of parts.slice(1, -1)) {
      const found = name.indexOf(part, from)
      if (found < 0) return false
      from = found + part.length
    }
    return from <= name.length - last.length
  }
}
