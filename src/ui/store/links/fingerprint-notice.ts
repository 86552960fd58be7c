/** Shows a notice if this version's run differs from the one that the opened link was made from. */

import { linkFingerprint, runsDiffer } from '../../../share/same-run.ts'
import type { Opening, Store } from '../app-state.ts'
import { openedPage } from '../story/pages.ts'

export class FingerprintNotice {
  /** The fingerprint in the opened link, until its run has arrived. */
  private expected: string | null = null
  /** Whether that link is to an earlier revision of its scenario. */
  private isRevised = false

  expect(opening: Opening, isRevised: boolean): void {
    this.expected = openedPage(opening) || opening.answer ? null : (opening.fingerprint ?? null)
    this.isRevised = isRevised
  }

  onStateChange(state: Store, before: Store): void {
    // The reader may have left the link's run before it arrived.
    if (state.inputs !== before.inputs || state.screen !== 'scenario') this.expected = null
    const theirs = this.expected
    if (!theirs || !state.run?.summary || state.run.inputs !== state.inputs) return
    this.expected = null
    const ours = linkFingerprint(state.run.summary.fingerprint)
    const { document, authored } = state.base ?? state
    const mayBeEdited = !this.isRevised && !authored && document?.protocol !== undefined
    if (!runsDiffer(ours, theirs, mayBeEdited)) return
    state.notify({
      sentence: `This version simulates the link differently: the run checksum is ${ours}, the link’s is ${theirs}.`,
    })
  }
}
