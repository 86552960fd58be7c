/** The way from the live page to the pages of text. */
import type { ReactElement } from 'react'
import { textAddress } from './passage.ts'

/** The development server draws them on request. Of the builds, only a whole site has them. */
export const HAS_TEXT_PAGES: boolean =
  import.meta.env.MODE === 'development' || import.meta.env.HAS_TEXT_PAGES === true

/** `id` is that of a library lesson. */
export function TextLink({
  id,
  anchor,
}: {
  readonly id: string
  readonly anchor?: string | undefined
}): ReactElement | null {
  return HAS_TEXT_PAGES ? (
    <a className="text-link" href={textAddress(id, anchor)}>
      Read this lesson as text
    </a>
  ) : null
}
