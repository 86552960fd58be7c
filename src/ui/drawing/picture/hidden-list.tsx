/** What the picture had no room for, opened beside its marker. */
import type { ReactElement } from 'react'
import { createPortal } from 'react-dom'
import { isolateDirection } from '../../../base/text-direction.ts'
import type { Anchor } from '../controls/anchor.ts'
import { Popup } from '../controls/popup.tsx'
import type { Target } from './sketch.ts'

interface Props {
  readonly target: Target
  readonly anchor: Anchor
  onChoose(entity: string, label: string): void
  onClose(): void
}

export function HiddenList({ target, anchor, onChoose, onClose }: Props): ReactElement {
  return createPortal(
    <Popup
      {...{ anchor, onClose }}
      label={target.label}
      className="lesson-hidden"
      onKeyDown={(event) => event.stopPropagation()}
    >
      <strong>{isolateDirection(target.label)}</strong>
      <ul>
        {target.list?.map(({ text, entity }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines can be equal, and hold no state
          <li key={i}>
            {entity ? (
              <button type="button" onClick={() => onChoose(entity, text)}>
                {isolateDirection(text)}
              </button>
            ) : (
              isolateDirection(text)
            )}
          </li>
        ))}
      </ul>
      <button type="button" onClick={onClose}>
        Close
      </button>
    </Popup>,
    document.body,
  )
}
