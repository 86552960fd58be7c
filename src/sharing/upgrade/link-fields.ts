/**
 * Converts the keys of a link before they are validated. The page loads this file for every link, so keep it small.
 * Stored links rely on the existing `upgraders`, so do not edit one. To change a key, add another and raise `VERSION`.
 * The tests open links of every version from share/corpus.txt.
 */
import { Refusal } from '../../scenario/document/refusal.ts'
import type { Raw } from '../links/raw.ts'

export const VERSION = 2

/** The lowest version that has the link's fields. An older page then opens all that it can, and offers an update for the rest. */
export const versionFor = (raw: Raw): number => (raw.edit === undefined ? 1 : 2)

/** upgraders[n] converts a link of version n to version n + 1. */
export const upgraders: readonly ((raw: Raw) => Raw)[] = [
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

const NOT_TO_SCALE =
  'This link asks for playback to scale, which no longer exists. The Timeline can draw time to scale.'

/** The view “Details” had the Timeline and the Wire. Without `wire`, the scenario's `view.wire` chose between them. */
function tabOfDetails({ scenario, document }: Raw, wire: unknown): string {
  const own = document as { view?: { wire?: unknown } } | undefined
  // In the library, only the lesson on Ethernet collisions set `view.wire`.
  const prefersWire = own ? own.view?.wire : `${scenario}`.startsWith('ethernet-collision@')
  return (wire ? wire === 'on' : prefersWire) ? 'wire' : 'timeline'
}

/** `ignored` says what has no equivalent today. */
export function upgradeFields(stored: Raw, version: number): { raw: Raw; ignored: string[] } {
  const upgraded = upgraders.slice(version).reduce((now, step) => step(now), stored)
  // Releases up to 1.4.0 wrote these keys, also in links of today's versions.
  const { pace, wire, topic, view, ...rest } = upgraded
  const raw = {
    ...(view === 'details' ? { tab: tabOfDetails(rest, wire) } : view !== undefined && { view }),
    // Two compared runs cannot be looked inside, so they keep their topic.
    ...(topic ? (rest.vs ? { topic } : { inside: `topic:${topic}` }) : {}),
    ...rest,
  }
  return { raw, ignored: pace === 'real' ? [NOT_TO_SCALE] : [] }
}
