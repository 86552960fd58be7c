import { type ComponentProps, type ReactElement, useState } from 'react'
import { TextField } from '../../drawing/controls/fields.tsx'

/** Shows what is typed until the field is left. The stored text follows a moment later, which would move the caret to the end. */
export function TypedField({
  value,
  onChange,
  ...field
}: ComponentProps<typeof TextField>): ReactElement {
  const [typed, setTyped] = useState<string | null>(null)
  const change = (text: string): void => {
    setTyped(text)
    onChange(text)
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it notices when its field is left
    <div className="typed-field" onBlur={() => setTyped(null)}>
      <TextField {...field} value={typed ?? value} onChange={change} />
    </div>
  )
}
