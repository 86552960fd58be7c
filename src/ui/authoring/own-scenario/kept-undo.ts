/** Keeps the versions of a scenario to which Undo and Redo lead in the tab's storage, so that they outlast a reload and a visit to the gallery. */
import type { StoreApi } from 'zustand/vanilla'
import { cached } from '../../../base/cached.ts'
import { withHorizonOf } from '../../../scenario/document/horizon.ts'
import { checksum } from '../../../sharing/links/encoding.ts'
import { decodeWith, encodeWith } from '../../../sharing/links/link-text.ts'
import { SCENARIO_CARRIER } from '../../../sharing/links/scenario-carrier.ts'
import { type OwnScenario, USUAL_VIEW } from '../../../sharing/links/state.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { undoneVersions } from '../../store/changes/redo.ts'
import { isSameRun } from '../../store/changes/values.ts'
import { recallSandbox, rememberSandbox } from '../../store/memory.ts'
import { type Bookmark, bookmarkOf } from '../../store/modes/bookmark.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { asVersionOf, isSameScenario, openingOf } from '../../store/own-scenario.ts'
import { followTextOnDemand } from '../scenario-text/parts.tsx'

type Version = Pick<Bookmark, 'inputs' | 'changes' | 'cursor' | 'ownScenario'>

/** The tab's storage must keep room for other scenarios and for unsaved edits. */
const KEPT_VERSIONS_MAX = 30

/** Somebody else's scenario has no id. */
const nameOf = (list: 'undo' | 'redo', { id, title, instructions }: OwnScenario): string =>
  `${list}/${id ?? checksum(title + instructions)}`

const linkOf = cached(({ inputs, changes, cursor, ownScenario }: Version): string =>
  inputs
    ? encodeWith(SCENARIO_CARRIER, {
        inputs,
        changes,
        ...(ownScenario?.text !== undefined && { ownScenario }),
        cursor: { ...cursor, time: Math.round(cursor.time) },
        selection: null,
        view: USUAL_VIEW,
      })
    : '',
)

/** The explanation of a fault has a bookmark in the same version. */
const isOtherVersion = (one: Version, other: Version | undefined): boolean =>
  one.inputs !== other?.inputs || one.ownScenario?.text !== other.ownScenario?.text

/** Oldest first, and ending with the one on screen. */
function versionsOf(state: AppState): Version[] {
  const all: Version[] = [state]
  for (
    let { back } = state;
    back && isSameScenario(back.ownScenario, state.ownScenario);
    back = back.back
  )
    if (isOtherVersion(back, all[0])) all.unshift(back)
  // The first stays, because a student's Start again returns to it.
  return all.toSpliced(1, Math.max(0, all.length - KEPT_VERSIONS_MAX))
}

/** Of another system's version only the text is recalled. Its document is not at hand, and the editor resolves it again. */
function recalledVersions(name: string, own: OwnScenario, shown: RunInputs): Version[] {
  return (recallSandbox(name)?.split('\n') ?? []).flatMap((link) => {
    const decoded = decodeWith(SCENARIO_CARRIER, link, 'ourselves')
    if (!decoded?.ok) return []
    const { inputs, changes = {}, cursor, ownScenario } = decoded.state
    if (inputs.scenario !== shown.scenario) {
      const ahead = { ...own, text: ownScenario?.text ?? own.text ?? '' }
      return { inputs: shown, changes: {}, cursor, ownScenario: asVersionOf(own, ahead) }
    }
    return {
      inputs,
      changes,
      cursor,
      ownScenario: ownScenario ? asVersionOf(own, ownScenario) : own,
    }
  })
}

/** Undo must not take back what another tab has done since, so only the versions before the one on screen count. */
function recalledHistory(state: AppState, own: OwnScenario): Pick<AppState, 'back' | 'undone'> {
  const { document, inputs: shown } = state
  if (!document || !shown) return { back: null, undone: null }
  const versions = recalledVersions(nameOf('undo', own), own, shown)
  const index = versions.findLastIndex(
    ({ inputs, ownScenario }) =>
      inputs &&
      ownScenario?.text === own.text &&
      isSameRun(document, withHorizonOf(inputs, shown), shown),
  )
  const here = { ...bookmarkOf(state), comparison: null }
  const back = versions
    .slice(0, Math.max(0, index))
    .reduce<Bookmark | null>((back, version) => ({ ...here, ...version, back }), null)
  const isLatest = index >= 0 && index === versions.length - 1
  const undone = isLatest ? recalledVersions(nameOf('redo', own), own, shown) : []
  return { back, undone: { back, versions: undone.map((each) => ({ ...here, ...each })) } }
}

function rememberHistory(state: AppState, own: OwnScenario): void {
  const undone = undoneVersions(state).slice(0, KEPT_VERSIONS_MAX)
  rememberSandbox(nameOf('undo', own), versionsOf(state).map(linkOf).join('\n'))
  rememberSandbox(nameOf('redo', own), undone.map(linkOf).join('\n') || null)
}

const followed = new WeakSet<StoreApi<Store>>()

export function keepUndo(store: StoreApi<Store>): void {
  if (followed.has(store)) return
  followed.add(store)
  followTextOnDemand(store)
  /** Each opening of a scenario makes a new object. */
  const opened = new WeakSet<OwnScenario>()
  let last: readonly unknown[] = []
  function follow(): void {
    const state = store.getState()
    const { ownScenario: own, inputs, back, undone, mode, embed, refused } = state
    // A frame would share the tab's storage with the other frames of its deck.
    if (!own || !isClocked(mode) || embed || refused !== null) return
    if ([own, inputs, back, undone].every((each, i) => each === last[i])) return
    last = [own, inputs, back, undone]
    const isOpening = !opened.has(openingOf(own)) && back === null
    opened.add(openingOf(own))
    if (!isOpening) return rememberHistory(state, own)
    const recalled = recalledHistory(state, own)
    last = [own, inputs, recalled.back, recalled.undone]
    store.setState(recalled)
  }
  follow()
  store.subscribe(follow)
}
