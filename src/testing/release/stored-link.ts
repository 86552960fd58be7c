import { formatPacked } from '../../sharing/links/packed.ts'
import type { Raw } from '../../sharing/links/raw.ts'
import { signLink } from '../../sharing/links/signed.ts'

/** A packed link with exactly these keys, as an earlier release wrote it. `encodeLink` would give its annotation today's format. */
export const storedLink = (raw: Raw): string => signLink(`d.${formatPacked(raw)}`)
