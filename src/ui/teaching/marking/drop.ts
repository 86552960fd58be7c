/** Takes the files that are dropped on the marking page. It is in the first load, because the page itself may still be loading. */
import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../../store/app-state.ts'
import { markedLinkIn } from '../../store/links/plain-links.ts'

export function listenToClassFiles(store: StoreApi<Store>): void {
  const take = (event: DragEvent): void => {
    // Dragged text is left to the fields.
    if (markedLinkIn(location.hash) === null || !event.dataTransfer?.types.includes('Files')) return
    event.preventDefault()
    // The gallery, which opens files as scenarios, stays on screen until the runtime has read the address.
    event.stopPropagation()
    const classFiles = [...event.dataTransfer.files]
    if (classFiles.length > 0 && event.type === 'drop') store.setState({ classFiles })
  }
  addEventListener('dragover', take, { capture: true })
  addEventListener('drop', take, { capture: true })
}
