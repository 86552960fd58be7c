/** What the class sees of Share in Present: a QR code that can be scanned from the back row. */

import type { ReactElement } from 'react'
import type { StudentsAddress } from '../../../sharing/links/students-link.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import { LinkField } from './link-field.tsx'
import { QrCode } from './qr-code.tsx'

interface Props {
  readonly url: StudentsAddress
  /** Says who cannot open the link. */
  readonly warning: string
  /** Shows the rest of Share. */
  readonly onMore: () => void
}

export function ProjectedCode({ url, warning, onMore }: Props): ReactElement {
  return (
    <Dialog title="Open this on your own device" wide focusesClose>
      <div className="projected-code">
        <QrCode url={url} />
        <div>
          <p className="share-warning">{warning}</p>
          <LinkField url={url} />
          <Button look="line" onClick={onMore}>
            Address and exports…
          </Button>
        </div>
      </div>
    </Dialog>
  )
}
