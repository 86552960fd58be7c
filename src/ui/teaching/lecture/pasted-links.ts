/** Finds the links in pasted text. A mail program may have wrapped them, so lines do not separate them. */
import { decodeLink } from '../../../sharing/links/link.ts'

/** A link of the greatest length has fewer lines, even if it is wrapped narrowly. */
const LINES_MAX = 500

export function pastedLinks(text: string): { links: string[]; others: string[] } {
  if (!text.includes('#s=')) return { links: [text], others: [] }
  const links: string[][] = []
  const others: string[] = []
  let open: string[] | null = null
  for (const line of text.split('\n').filter((each) => each.trim() !== '')) {
    const starts = line.split(/(?=#s=)/).filter((piece) => piece.startsWith('#s='))
    for (const start of starts) {
      open = [start]
      links.push(open)
    }
    if (starts.length > 0) continue
    if (open && (open.length > LINES_MAX || decodeLink(open.join('\n')).ok)) open = null
    ;(open ?? others).push(line)
  }
  return { links: links.map((lines) => lines.join('\n')), others }
}
