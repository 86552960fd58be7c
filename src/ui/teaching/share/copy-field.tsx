/** A text with the button that copies it. If the browser refuses, the text is selected instead. */
import { type ReactElement, useRef, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'

interface CopyProps {
  readonly label: string
  readonly action: string
  readonly text: string
  readonly primary?: boolean
}

export function CopyField({ label, action, text, primary }: CopyProps): ReactElement {
  const field = useRef<HTMLInputElement>(null)
  const [result, setResult] = useState({ text, message: '' })
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text)
      setResult({ text, message: 'Copied.' })
    } catch {
      field.current?.focus()
      setResult({ text, message: 'No clipboard access: copy the selected text.' })
    }
  }
  return (
    <div className="row">
      <Button look={primary ? 'solid' : 'line'} onClick={copy}>
        {action}
      </Button>
      <input
        ref={field}
        className="link-text"
        aria-label={label}
        readOnly
        value={text}
        onFocus={(event) => event.target.select()}
      />
      <span role="status">{result.text === text ? result.message : ''}</span>
    </div>
  )
}
