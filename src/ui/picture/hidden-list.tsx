/** What the picture had no room for, opened beside its marker. */
import type { ReactElement } from 'react'
import { createPortal } from 'react-dom'
import { isolated } from '../../trace/text-direction.ts'
import { usePopup } from '../controls/use-popup.ts'
import type { Target } from './sketch.ts'

interface Props {
  readonly target: Target
  readonly anchor: DOMRect
  onChoose(entity: string, label: string): void
  onClose(): void
}

export function HiddenList({ target, anchor, onChoose, onClose }: Props): ReactElement {
  const ref = usePopup(anchor.left, anchor.bottom, onClose)
  return createPortal(
    <div
      ref={ref}
      popover="manual"
      role="dialog"
      aria-label={target.label}
      className="popup lesson-hidden"
      tabIndex={-1}
      onKeyDown={(event) => {
        event.stopPropagation()
        if (event.key === 'Escape') onClose()
      }}
    >
      <strong>{isolated(target.label)}</strong>
      <ul>
        {target.list?.map(({ text, entity }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines can be equal, and hold no state
          <li key={i}>
            {entity ? (
              <button type="button" onClick={() => onChoose(entity, text)}>
                {isolated(text)}
              </button>
            ) : (
              isolated(text)
            )}
          </li>
        ))}
      </ul>
      <button type="button" onClick={onClose}>
        Close
      </button>
    </div>,
    document.body,
  )
}
