/** Opening the user's own files from the gallery. */
import { type ReactElement, type Ref, useEffect } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { findScenario } from '../loading/library.ts'
import { withRuntime } from '../loading/page-store.ts'
import { type Input, readChosen, readDropped } from '../loading/read-files.ts'

/** Reading starts at once, because a drop's files are available only during its event. */
function open(store: StoreApi<Store>, reading: Promise<Input>): void {
  reading.then(
    (input) => withRuntime(store, ({ openFile }) => openFile(store, findScenario, input)),
    (error: Error) => store.getState().notify({ sentence: error.message }),
  )
}

/** A scenario's file, or a makefile, may be dropped anywhere on the gallery. */
export function useDrop(): void {
  const store = useAppStore()
  useEffect(() => {
    const over = (event: DragEvent): void => event.preventDefault()
    const drop = (event: DragEvent): void => {
      event.preventDefault()
      if (event.dataTransfer?.files.length) open(store, readDropped(event.dataTransfer))
    }
    addEventListener('dragover', over)
    addEventListener('drop', drop)
    return () => {
      removeEventListener('dragover', over)
      removeEventListener('drop', drop)
    }
  }, [store])
}

/** A click on this hidden field opens the browser's dialog. It stands outside the menu, which closes before a file is chosen. */
export function FileField({ ref }: { readonly ref: Ref<HTMLInputElement> }): ReactElement {
  const store = useAppStore()
  return (
    <input
      ref={ref}
      type="file"
      hidden
      aria-label="Open a scenario file"
      onChange={(event) => {
        const file = event.target.files?.[0]
        if (file) open(store, readChosen([file]))
        event.target.value = ''
      }}
    />
  )
}
