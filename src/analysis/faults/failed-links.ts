/** The links of a protocol that are down, written as the targets of `disconnect`. */
import { linkOf } from '../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { indexesOf } from '../lesson/records.ts'

/** `A,B` is `A@B` and `B@A`. */
export function directionsOf(link: string): string[] {
  const { from, to, isOneWay } = linkOf(link)
  return isOneWay ? [link] : [`${from}@${to}`, `${to}@${from}`]
}

export function linkLabel(link: string): string {
  const { from, to, isOneWay } = linkOf(link)
  return `${from} ${isOneWay ? '→' : '↔'} ${to}`
}

/** After one link has failed or has been repaired. Two opposite directions are listed as one link. */
export function linksAfter(links: readonly string[], changed: string, isUp: boolean): string[] {
  const down = new Set(links.flatMap(directionsOf))
  for (const direction of directionsOf(changed))
    if (isUp) down.delete(direction)
    else down.add(direction)
  const after: string[] = []
  for (const direction of down) {
    const { from, to } = linkOf(direction)
    after.push(down.delete(`${to}@${from}`) ? `${from},${to}` : direction)
  }
  return after
}

export function failedLinksAt(trace: Trace, prefix: number): string[] {
  let links: string[] = []
  for (const index of indexesOf(trace, 'linkChanged')) {
    const record = trace.read(index)
    if (index < prefix && record.type === 'linkChanged')
      links = linksAfter(links, record.link, record.isUp)
  }
  return links
}
