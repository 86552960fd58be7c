import type { ReactElement } from 'react'
import type { StudentsAddress } from '../../../sharing/links/students-link.ts'
import { IS_FULL_SITE } from '../../site/loading/offline.ts'
import { withPreview } from '../../site/loading/preview-address.ts'
import { CopyField } from './copy-field.tsx'

/** Only the link that is copied may be pasted into a chat. A QR code, an embed and an export keep the shorter address. */
export function LinkField({
  url,
  primary = false,
}: {
  readonly url: StudentsAddress
  readonly primary?: boolean
}): ReactElement {
  const text = IS_FULL_SITE ? withPreview(url, location.href) : url
  return <CopyField label="The link" action="Copy link" text={text} primary={primary} />
}
