import type { ComponentProps, ReactElement } from 'react'
import { anchorIn } from '../../drawing/controls/anchor.ts'
import { Button } from '../../drawing/controls/button.tsx'
import type { Mark } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'

type Props = ComponentProps<typeof Button> & { readonly subject?: Mark | undefined }

/** Opens the menu of `subject`, or else the list of machines and messages, as `X` does. */
export function MenuButton({ subject, ...props }: Props): ReactElement {
  const openMenu = useApp((s) => s.openMenu)
  return (
    <Button
      {...props}
      aria-haspopup="dialog"
      onClick={({ currentTarget }) => openMenu({ subject, anchor: anchorIn(currentTarget) })}
    >
      Choose a fault…
    </Button>
  )
}
