import { FORMAT } from '../document/format.ts'
import { NEWER_VERSION, Refusal } from '../document/refusal.ts'

/** The format of a stored scenario or annotation. Releases up to 1.9.0 wrote format 1, or none. */
export function storedFormat(format: unknown, what: string): number {
  if (format === undefined) return 1
  if (typeof format === 'string' && /^\d$/.test(format))
    throw new Refusal('', `format must be the number ${format}: leave out the quotes`)
  if (!Number.isInteger(format) || Number(format) < 1)
    throw new Refusal('', `format must be a whole number from 1 to ${FORMAT}`)
  if (Number(format) > FORMAT)
    throw new Refusal(
      '',
      `${NEWER_VERSION} made ${what} (format ${format}; this one reads up to format ${FORMAT})`,
    )
  return Number(format)
}
