import { formatPacked } from '../../share/packed.ts'
import type { Raw } from '../../share/raw.ts'
import { signLink } from '../../share/signed.ts'

/** A packed link with exactly these keys, as an earlier release wrote it. `encodeLink` would give its annotation today's format. */
export const storedLink = (raw: Raw): string => signLink(`d.${formatPacked(raw)}`)
