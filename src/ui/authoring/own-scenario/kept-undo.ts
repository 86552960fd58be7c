/** Keeps the versions of a scenario to which Undo leads in the tab's storage, so that they outlast a reload and a visit to the gallery. */
import type { StoreApi } from 'zustand/vanilla'
import { cached } from '../../../base/cached.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { checksum } from '../../../sharing/links/encoding.ts'
import { decodeWith, encodeWith } from '../../../sharing/links/link-text.ts'
import { SCENARIO_CARRIER } from '../../../sharing/links/scenario-carrier.ts'
import { type OwnScenario, USUAL_VIEW } from '../../../sharing/links/state.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { isSameRun } from '../../store/changes/values.ts'
import { recallSandbox, rememberSandbox } from '../../store/memory.ts'
import { type Bookmark, bookmarkOf } from '../../store/modes/bookmark.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { asVersionOf, isSameScenario, openingOf } from '../../store/own-scenario.ts'

type Version = Pick<Bookmark, 'inputs' | 'changes' | 'cursor' | 'ownScenario'>

/** The tab's storage must keep room for other scenarios and for unsaved edits. */
const KEPT_VERSIONS_MAX = 30

/** Somebody else's scenario has no id. */
const nameOf = ({ id, title, instructions }: OwnScenario): string =>
  `undo/${id ?? checksum(title + instructions)}`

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

/** Oldest first, and ending with the one on screen. */
function versionsOf(state: AppState): Version[] {
  const all: Version[] = [state]
  for (
    let { back } = state;
    back && isSameScenario(back.ownScenario, state.ownScenario);
    back = back.back
  )
    // The explanation of a fault has a bookmark in the same run.
    if (back.inputs !== all[0]?.inputs) all.unshift(back)
  // The first stays, because a student's Start again returns to it.
  return all.toSpliced(1, Math.max(0, all.length - KEPT_VERSIONS_MAX))
}

function recalledVersions(own: OwnScenario): Version[] {
  return (recallSandbox(nameOf(own))?.split('\n') ?? []).flatMap((link) => {
    const decoded = decodeWith(SCENARIO_CARRIER, link, 'ourselves')
    if (!decoded?.ok) return []
    const { inputs, changes = {}, cursor, ownScenario } = decoded.state
    return {
      inputs,
      changes,
      cursor,
      ownScenario: ownScenario ? asVersionOf(own, ownScenario) : own,
    }
  })
}

/** Undo must not take back what another tab has done since, so only the versions before the one on screen count. */
function recalledBookmark(
  state: AppState,
  document: ScenarioDocument,
  own: OwnScenario,
): Bookmark | null {
  const plain = ({ inputs }: Version) => inputs && { ...inputs, horizonNs: 0 }
  const [shown, versions] = [plain(state), recalledVersions(own)]
  const index = versions.findLastIndex((each) => {
    const inputs = plain(each)
    return inputs && shown && isSameRun(document, inputs, shown)
  })
  const here = { ...bookmarkOf(state), comparison: null }
  return versions
    .slice(0, Math.max(0, index))
    .reduce<Bookmark | null>((back, version) => ({ ...here, ...version, back }), null)
}

const followed = new WeakSet<StoreApi<Store>>()

export function keepUndo(store: StoreApi<Store>): void {
  if (followed.has(store)) return
  followed.add(store)
  /** Each opening of a scenario makes a new object. */
  const opened = new WeakSet<OwnScenario>()
  let last: Partial<AppState> = {}
  function follow(): void {
    const state = store.getState()
    const { document, ownScenario: own, inputs, back, mode, embed, refused } = state
    // A frame would share the tab's storage with the other frames of its deck.
    if (!document || !own || !isClocked(mode) || embed || refused !== null) return
    if (own === last.ownScenario && inputs === last.inputs && back === last.back) return
    last = { ownScenario: own, inputs, back }
    const isOpening = !opened.has(openingOf(own)) && back === null
    opened.add(openingOf(own))
    if (!isOpening)
      return void rememberSandbox(nameOf(own), versionsOf(state).map(linkOf).join('\n'))
    const recalled = recalledBookmark(state, document, own)
    last = { ...last, back: recalled }
    if (recalled) store.setState({ back: recalled })
  }
  follow()
  store.subscribe(follow)
}
