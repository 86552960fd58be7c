/** Opening the user's own files from the gallery. */
import { type ReactElement, useEffect } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { findScenario } from '../loading/library.ts'
import { withRuntime } from '../loading/page-store.ts'
import { type Input, readChosen, readDropped } from '../loading/read-files.ts'
import type { Store } from '../store/app-state.ts'
import { useAppStore } from '../store/context.ts'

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

export function OpenFile(): ReactElement {
  const store = useAppStore()
  return (
    <label className="btn open-file">
      <span>
        Open a <span className="long-label">scenario </span>file
      </span>
      <input
        type="file"
        className="aside"
        onChange={(event) => {
          const file = event.target.files?.[0]
          if (file) open(store, readChosen([file]))
          event.target.value = ''
        }}
      />
    </label>
  )
}
