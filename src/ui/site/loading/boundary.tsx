/** Contains a failure to the part of the page in which it occurred. */
import { Component, type ReactElement, type ReactNode, useEffect } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { loadFailure, RELOAD } from '../../store/load-failure.ts'

interface Props {
  readonly children: ReactNode
}

export class Boundary extends Component<Props, { readonly failed: boolean }> {
  static getDerivedStateFromError(): { failed: boolean } {
    return { failed: true }
  }
  override state = { failed: false }

  override render(): ReactNode {
    if (!this.state.failed) return this.props.children
    return (
      <p role="alert" className="failure">
        This part of the page could not be shown.
        <Button look="line" onClick={() => this.setState({ failed: false })}>
          Try again
        </Button>
        <Button look="line" onClick={RELOAD.run}>
          {RELOAD.label}
        </Button>
      </p>
    )
  }
}

/** Closes the dialog that did not load, which would otherwise block the keyboard. */
export function DialogFailure(): null {
  const store = useAppStore()
  useEffect(() => store.setState({ dialog: null, notice: loadFailure('The dialog') }), [store])
  return null
}

export function LoadFailure(): ReactElement {
  return (
    <p role="alert" className="failure">
      {loadFailure('This part of the page').sentence}
      <Button look="line" onClick={RELOAD.run}>
        {RELOAD.label}
      </Button>
    </p>
  )
}
