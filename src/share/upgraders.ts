/**
 * Keeps old links working: upgraders[n] converts a link of version n to version n + 1. A released upgrader never
 * changes, and corpus.txt has links of every version.
 */
import { Refusal } from '../document/refusal.ts'
import type { Raw } from './raw.ts'

export const VERSION = 2

/** The lowest version that has the link's fields. An older page then opens all that it can, and offers an update for the rest. */
export const versionFor = (raw: Raw): number => (raw.edit === undefined ? 1 : 2)

export type Upgrader = (raw: Raw) => Raw
export const upgraders: readonly Upgrader[] = [
  // 0 → 1: `at`, in microseconds, became `t`, in ns with an optional ordinal.
  ({ at, ...raw }) => {
    if (at === undefined) return raw
    const match = typeof at === 'string' ? /^(\d{1,12})(?:\.(\d{1,3}))?$/.exec(at) : null
    if (!match) throw new Refusal('', 'its time cannot be read')
    const nanos = Number(match[1]) * 1000 + Number((match[2] ?? '').padEnd(3, '0'))
    return { ...raw, t: String(nanos) }
  },
  // 1 → 2: `edit` was added. Release 1.2.0 wrote it in links of version 1, so those may have it too.
  (raw) => raw,
]

export function upgrade(raw: Raw, version: number): Raw {
  let now = raw
  for (const step of upgraders.slice(version)) now = step(now)
  return now
}
