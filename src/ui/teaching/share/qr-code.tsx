import { type ReactElement, useId } from 'react'
import { encode } from 'uqr'
import type { StudentsAddress } from '../../../sharing/links/students-link.ts'
import { Button } from '../../drawing/controls/button.tsx'

/** A denser code can be scanned only if it is large. */
export const QR_MAX_LENGTH = 300
/** Printed 56 mm wide, the QR code of such a link has dots of 0.4 mm. */
export const LARGE_QR_MAX_LENGTH = 1400

interface Props {
  readonly url: StudentsAddress
  /** Says who cannot open the link. The large code covers the dialog, so it repeats this. */
  readonly warning: string
}

/** The code of a short link, and a button that fills the screen with the code. */
export function ShareCode({ url, warning }: Props): ReactElement | null {
  const id = useId()
  if (url.length > LARGE_QR_MAX_LENGTH) return null
  if (!document.body.showPopover)
    return (
      <section className="share-code">
        <QrCode url={url} />
      </section>
    )
  return (
    <section className="share-code">
      {url.length <= QR_MAX_LENGTH && <QrCode url={url} />}
      <Button look="line" popoverTarget={id}>
        Show a large QR code
      </Button>
      <div id={id} popover="auto">
        <QrCode url={url} />
        <div>
          <p className="share-warning">{warning}</p>
          <Button look="solid" popoverTarget={id}>
            Hide the QR code
          </Button>
        </div>
      </div>
    </section>
  )
}

export function QrCode({ url }: { readonly url: StudentsAddress }): ReactElement | null {
  if (url.length > LARGE_QR_MAX_LENGTH) return null
  const { data, size } = encode(url, { border: 4 })
  const dots = data.flatMap((row, y) => row.map((on, x) => (on ? `M${x} ${y}h1v1h-1z` : '')))
  return (
    <svg
      className="qr"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label="The link as a QR code"
      shapeRendering="crispEdges"
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={dots.join('')} fill="#000" />
    </svg>
  )
}
