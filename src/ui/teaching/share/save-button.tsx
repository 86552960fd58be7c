import { type ReactElement, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'

interface Props {
  readonly label: string
  /** Downloads a file, and returns its name. */
  readonly save: () => string
}

/** A button that saves a file, and says where that has gone. */
export function SaveButton({ label, save }: Props): ReactElement {
  const [name, setName] = useState('')
  return (
    <div className="row">
      <Button look="line" onClick={() => setName(save())}>
        {label}
      </Button>
      <span role="status">{name && `${name} was sent to your downloads.`}</span>
    </div>
  )
}
