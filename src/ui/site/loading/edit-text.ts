/** Hands a scenario's text to the editor. */

import type { Store } from '../../store/app-state.ts'
import { loadFailure } from '../../store/load-failure.ts'

export function editText(state: Store, name: string, text: string, sentence?: string): void {
  import('../../authoring/editor/drafts.ts').then(
    ({ editFile }) => {
      editFile(state, name, text)
      if (sentence) state.notify({ sentence })
    },
    () => state.notify(loadFailure('The editor')),
  )
}
