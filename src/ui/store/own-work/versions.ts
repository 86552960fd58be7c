/** How versions of a user's work are told apart: by a checksum in the storage, and by their titles on screen. */
import { LruCache } from '../../../base/lru-cache.ts'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { checksum } from '../../../sharing/links/encoding.ts'
import { decodeLink } from '../../../sharing/links/link.ts'

const withSortedKeys = (_key: string, value: unknown): unknown =>
  value && typeof value === 'object' && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value

export const versionOfData = (data: unknown): string =>
  checksum(JSON.stringify(data, withSortedKeys))

/** The lesson's revision and the run's length can change without an edit, and so do not count. */
function readVersion(link: string): string {
  const decoded = decodeLink(link, 'ourselves')
  if (!decoded.ok) return checksum(link)
  const { annotation, ownScenario, document, inputs } = decoded.state
  const { revision, horizonNs, ...run } = inputs
  return versionOfData([annotation, ownScenario, document, run])
}

/** Storing one keystroke asks for the same few versions a dozen times. */
const recentVersions = new LruCache<string, string>(4)

export function versionOfLink(link: string): string {
  const version = recentVersions.get(link) ?? readVersion(link)
  recentVersions.set(link, version)
  return version
}

/** Adds a remark in brackets, and a number if one of the others has the result as its title. */
export function titleAmong(
  title: string,
  remark: string,
  others: readonly { readonly title: string }[],
): string {
  for (let number = 1; ; number++) {
    const words = `${remark} ${number > 1 ? number : ''}`.trim()
    const ending = words && ` (${words})`
    const start = (title || (ending && 'Untitled')).slice(0, TEXT_LIMITS.title - ending.length)
    const free = start + ending
    if (free === '' || !others.some((each) => each.title === free)) return free
  }
}
