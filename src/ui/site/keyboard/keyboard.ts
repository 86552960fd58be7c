/** The keyboard map: one table, by which the page works and which the help dialog shows. */

import type { StoreApi } from 'zustand/vanilla'
import { fillScreen, leaveFullScreen } from '../../drawing/controls/full-screen.ts'
import type { Store } from '../../store/app-state.ts'
import { showsMap } from '../../store/changes/what-if.ts'
import type { Theme } from '../../store/first-theme.ts'
import { offersToLeave } from '../../store/modes/edge.ts'
import { isAtTakeaway } from '../../store/modes/mode.ts'
import { RATES } from '../../store/playback/lesson-playback.ts'
import { hasWire } from '../../store/runs/on-screen.ts'
import { awaitsChoice, isAtOpenQuestion } from '../../store/story/questions.ts'
import { pressToEnlarge, toggleEnlargement } from './enlarging-keys.ts'
import { noteEndOfMotion, notePress } from './hurried-keys.ts'
import { characterOf, digitUnderSign, isBrowserShortcut } from './key-character.ts'
import { pressInMap } from './map-keys.ts'
import { readOn } from './read-on.ts'
import {
  bypassesField,
  leaveControl,
  noteInput,
  outranksControl,
  passToMenu,
  pressInDialog,
  REMOTE_ARROWS,
  releaseFocus,
} from './remote.ts'
import { moveSelection, selectIn } from './selection-keys.ts'

interface Key {
  /** As `KeyboardEvent.key` gives them, `Shift+` before where it matters; letters small. */
  readonly keys: readonly string[]
  readonly shown: readonly string[]
  readonly does: string
  /** Works even when single-key shortcuts are disabled. */
  readonly always?: boolean
  /** False: not now, the browser may have the key. */
  readonly act: (state: Store, key: string, isHurried?: boolean) => unknown
}

const THEMES: readonly Theme[] = ['light', 'dark', 'projector']
const after = <T>(list: readonly T[], at: T): T => list[(list.indexOf(at) + 1) % list.length] as T

/** Escape closes one thing. In Present it first ends a comparison, which would otherwise outlast the presentation. */
function closeOne(state: Store): void {
  if (state.enlargement) return state.enlarge(null)
  const { presenting, other, notice, pane, mode, listsSuggestions, selection } = state
  if (presenting) return other ? state.compare(null) : state.present(false)
  if (notice) state.notify(null)
  else if (pane !== 'story' || mode.kind === 'map' || listsSuggestions) state.setPane('story')
  else if (selection) state.select(null)
  else state.compare(null)
}

export const KEYS: readonly Key[] = [
  {
    keys: [' '],
    shown: ['Space'],
    does: 'Play or pause.',
    always: true,
    act: (s, _, isHurried) =>
      (isHurried && !s.playing && isAtOpenQuestion(s) && awaitsChoice(s)) || s.play(),
  },
  {
    keys: ['ArrowLeft', 'ArrowRight'],
    shown: ['←', '→'],
    does: 'Go to the previous or the next event. In the Rules tab, go from rule to rule.',
    always: true,
    act: (s, key) => s.step(key === 'ArrowLeft' ? -1 : 1),
  },
  {
    keys: ['PageUp', 'PageDown'],
    shown: ['PageUp', 'PageDown'],
    does: 'Go to the previous or the next step. In Present, the arrow keys do this too.',
    always: true,
    act: (s, key, isHurried) =>
      (key === 'PageDown' && readOn(s)) || s.storyStep(key === 'PageUp' ? -1 : 1, false, isHurried),
  },
  {
    keys: ['Shift+ArrowLeft', 'Shift+ArrowRight', ',', '.'],
    shown: ['Shift ←', 'Shift →', ',', '.'],
    does: 'Go to the previous or the next event of the selected machine.',
    act: (s, key) => {
      if (key === '.' && s.presenting) return s.setBlank(true)
      s.stepLane(key === ',' || key === 'Shift+ArrowLeft' ? -1 : 1)
    },
  },
  {
    keys: ['Home'],
    shown: ['Home'],
    does: 'Go to the start.',
    always: true,
    act: (s) => s.toStart(),
  },
  { keys: ['End'], shown: ['End'], does: 'Go to the end.', always: true, act: (s) => s.toEnd() },
  {
    keys: ['[', ']'],
    shown: ['[', ']'],
    does: 'Play slower or faster.',
    act: (s, key) => s.setRate(RATES[RATES.indexOf(s.rate) + (key === '[' ? -1 : 1)] ?? s.rate),
  },
  {
    keys: ['ArrowUp', 'ArrowDown'],
    shown: ['↑', '↓'],
    does: 'Select the previous or the next machine.',
    always: true,
    act: (s, key) => moveSelection(s, key === 'ArrowUp' ? -1 : 1),
  },
  {
    keys: ['Shift+ArrowUp', 'Shift+ArrowDown'],
    shown: ['Shift ↑', 'Shift ↓'],
    does: 'Select the same item in the first or the second run.',
    always: true,
    act: (s, key) => selectIn(s, key === 'Shift+ArrowUp' ? 1 : 2),
  },
  {
    keys: ['Enter'],
    shown: ['Enter'],
    does: 'Open the menu of the selection.',
    always: true,
    act: (s) => s.selection !== null && s.openMenu({ subject: s.selection }),
  },
  {
    keys: ['Backspace'],
    shown: ['Backspace'],
    does: 'Go up one level, while you look inside something.',
    always: true,
    act: (s) => s.inside !== null && s.goUp(),
  },
  {
    keys: ['1', '2', '3', '4', '5', '6'],
    shown: ['1', '2', '3', '4', '5', '6'],
    does: 'Choose an answer.',
    act: (s, key) => s.choose(Number(key) - 1),
  },
  { keys: ['r'], shown: ['R'], does: 'Reveal the answer.', act: (s) => s.reveal() },
  {
    keys: ['w', 'Shift+w'],
    shown: ['W', 'Shift W'],
    does: 'Show the chain of causes, or close it.',
    act: (s, key) => s.setPane(key === 'w' ? 'why' : 'story'),
  },
  {
    keys: ['l'],
    shown: ['L'],
    does: 'Switch between the diagram and the timeline.',
    act: (s) => s.setTab(s.tab === 'timeline' ? 'diagram' : 'timeline'),
  },
  {
    keys: ['v'],
    shown: ['V'],
    does: 'Switch between the diagram and the wire, if there is a cable.',
    act: (s) => hasWire(s) && s.setTab(s.tab === 'wire' ? 'diagram' : 'wire'),
  },
  {
    keys: ['f'],
    shown: ['F'],
    does: 'Fit the run so far in the timeline.',
    act: (s) => s.fitTimeline(),
  },
  {
    keys: ['-', '=', '+'],
    shown: ['-', '='],
    does: 'Zoom the timeline out or in. While it has the focus, Shift ← → move it. In Present, these keys also enlarge the diagram and the map.',
    act: (s, key) => s.zoomTimeline(key === '-' ? 1 / 2 : 2),
  },
  {
    keys: ['z'],
    shown: ['Z'],
    does: 'Enlarge the picture, or restore it. While it is enlarged, Shift with an arrow moves it, and - and = change its size. Next restores it.',
    act: toggleEnlargement,
  },
  {
    keys: ['e'],
    shown: ['E'],
    does: 'List the events.',
    act: (s) => s.setPane(s.pane === 'events' ? 'story' : 'events'),
  },
  {
    keys: ['x'],
    shown: ['X'],
    does: 'List the machines and messages, with their operations and faults.',
    act: (s) => s.openMenu({}),
  },
  {
    keys: ['i'],
    shown: ['I'],
    does: 'List the things to try.',
    act: (s) => s.listSuggestions(!s.listsSuggestions),
  },
  {
    keys: ['n'],
    shown: ['N'],
    does: 'Open or close the notes. In Present, open the presenter’s window.',
    act: (s) =>
      s.presenting ? s.openPresenterWindow() : s.setPane(s.pane === 'about' ? 'story' : 'about'),
  },
  {
    keys: ['k'],
    shown: ['K'],
    does: 'Open or close “What if?”. There, ← → choose the fault (with Shift in Present), ↑ ↓ choose a case, and Enter plays it.',
    act: (s) => (showsMap(s) ? s.setPane('story') : s.visit('map')),
  },
  {
    keys: ['c'],
    shown: ['C'],
    does: 'Compare the runs with and without your change.',
    act: (s) => (s.comparison ? s.compare(null) : s.compare()),
  },
  {
    keys: ['d'],
    shown: ['D'],
    does: 'Go to the first difference between two runs.',
    act: (s) => s.toDifference(),
  },
  {
    keys: ['p'],
    shown: ['P'],
    does: 'Start or end Present.',
    act: (s) => s.present(!s.presenting),
  },
  {
    keys: ['Escape'],
    shown: ['Esc'],
    does: 'End Present, close a panel, or clear the selection.',
    always: true,
    act: closeOne,
  },
  {
    keys: ['b'],
    shown: ['B', '.'],
    does: 'Blank the screen, in Present.',
    act: (s) => (s.presenting ? s.setBlank(true) : false),
  },
  {
    keys: ['t'],
    shown: ['T'],
    does: 'Change the theme.',
    act: (s) => s.setTheme(after(THEMES, s.theme)),
  },
  { keys: ['s'], shown: ['S'], does: 'Open Share.', act: (s) => s.show('share') },
  { keys: ['?'], shown: ['?'], does: 'Open the help.', act: (s) => s.show('keys') },
]

const table = new Map<string, Key>(
  KEYS.flatMap((entry) => entry.keys.map((key) => [key, entry] as const)),
)

export function keyOf(event: KeyboardEvent): string {
  const key = characterOf(event)
  const shifted = event.shiftKey && (key.startsWith('Arrow') || /^[a-z]$/.test(key))
  return shifted ? `Shift+${key}` : key
}

const PRESSED = 'button:not([aria-disabled="true"]), a, summary, [role="button"], [role="tab"]'

/** Controls keep the keys that they have a use for. */
function isTaken(target: Element | null, key: string): boolean {
  // An element of the presenter's window is no instance of this window's `Element`.
  if (!target?.closest) return false
  // The editor's text is in a shadow root, whose events seem to come from its host.
  if (target.closest('dialog') || target.shadowRoot?.activeElement) return true
  // A slide remote must get out of a menu, even from one of its fields.
  if (key.startsWith('Page') && target.closest('.action-menu')) return false
  const field = target.closest('input, select, textarea, [contenteditable]')
  if (field instanceof HTMLInputElement && field.type === 'radio') return key.startsWith('Arrow')
  if (field instanceof HTMLInputElement && field.type === 'range')
    return key.startsWith('Arrow') || key === 'Home' || key === 'End'
  if (field) return true
  if (/^Arrow(Up|Down)$/.test(key) && target.matches('.lesson-drawing, .step-text'))
    return target.scrollHeight > target.clientHeight
  if (/^Arrow(Left|Right)$/.test(key) && target.matches('.lesson-drawing'))
    return target.scrollWidth > target.clientWidth
  const pressed = key === ' ' || key === 'Enter'
  return pressed && target.closest(PRESSED) !== null
}

/** Keys that go on, past an open question too. */
const GO_ON: readonly string[] = [' ', 'ArrowRight', 'Shift+ArrowRight', '.', 'PageDown']

export function press(store: StoreApi<Store>, event: KeyboardEvent): void {
  if (isBrowserShortcut(event) || event.defaultPrevented) return
  const state = store.getState()
  // Behind a dialog nothing listens, wherever the focus is.
  if (state.dialog !== null) return
  const key = (state.openQuestion !== null && digitUnderSign(event)) || keyOf(event)
  const meant = (state.presenting && REMOTE_ARROWS[key]) || key
  const entry = table.get(meant)
  if (!entry) return
  // Of a dark screen any key only brings back what was there: nothing goes on unseen, a focused button neither.
  if (state.blank) {
    state.setBlank(false)
    return event.preventDefault()
  }
  const target = event.target as Element | null
  const isKept = isTaken(target, key) && !bypassesField(state, key, event)
  if (isKept && !outranksControl(state, key, event)) return
  if (!entry.always && !state.singleKeys) return
  const isPage = ['t', '?'].includes(key)
  if (state.screen !== 'scenario' && !isPage) return
  if (pressToEnlarge(state, meant)) return event.preventDefault()
  if (showsMap(state) && pressInMap(store, meant)) return event.preventDefault()
  // A held key stops at a question and at the takeaway.
  if (event.repeat && (state.openQuestion !== null || isAtTakeaway(state)) && GO_ON.includes(meant))
    return event.preventDefault()
  // Nor does it leave an experiment or the Sandbox.
  if (event.repeat && meant.startsWith('Page') && offersToLeave(state, meant === 'PageUp' ? -1 : 1))
    return event.preventDefault()
  if (entry.act(state, meant, notePress(state, meant, event)) === false) return
  event.preventDefault()
  // Like a press beside it, a key of the page dismisses the menu. A blank screen only hides it.
  const { menu, blank } = store.getState()
  if (menu && menu === state.menu && !blank) store.setState({ menu: null })
}

/** Keys for the page as a whole. */
const NOT_IN_PREVIEW: readonly string[] = ['t', '?', 's', 'p']

/** A key pressed while the focus is in the editor's preview, which has its own store. */
export function pressInPreview(store: StoreApi<Store>, event: KeyboardEvent): void {
  if (store.getState().document && !NOT_IN_PREVIEW.includes(keyOf(event))) press(store, event)
}

/** A remote's start button sends Esc and F5 in turn. For someone who never presented, F5 reloads. */
let hasPresented = false

/** The keys that work whatever has the focus. */
function pressAnywhere(store: StoreApi<Store>, event: KeyboardEvent): void {
  if (isBrowserShortcut(event)) return
  const state = store.getState()
  if (state.blank && state.menu && event.key !== 'F5') {
    // The hidden menu has the focus, and must not act on the key that brings it back.
    event.stopPropagation()
    return press(store, event)
  }
  if (outranksControl(state, keyOf(event), event)) {
    event.stopPropagation()
    leaveControl()
    return press(store, event)
  }
  // Full screen outlasts a presentation that was ended in the presenter's window.
  if (event.key === 'Escape' && !state.presenting && event.view === window) leaveFullScreen()
  if (event.key === 'F5' && hasPresented && state.screen === 'scenario') {
    if (state.presenting) void fillScreen()
    state.present(true)
  } else if (!pressInDialog(state, keyOf(event), event)) return
  event.preventDefault()
}

/** The remote works in the page's window and in the presenter's. Returns the function that stops listening. */
export function listenToWindow(store: StoreApi<Store>, target: Window): () => void {
  const stop = new AbortController()
  const listen = (handle: typeof press, capture: boolean): void => {
    const onKeyDown = (event: KeyboardEvent): void => {
      // A browser's autofill sends events that have no key. An input method needs its keys while it composes.
      if (event.defaultPrevented || !event.key || event.isComposing) return
      if (
        !capture &&
        !isBrowserShortcut(event) &&
        passToMenu(store.getState(), event, keyOf(event))
      )
        return event.preventDefault()
      handle(store, event)
      if (event.defaultPrevented) releaseFocus(store.getState(), keyOf(event), target.document)
    }
    target.addEventListener('keydown', onKeyDown, { capture, signal: stop.signal })
  }
  // A dialog keeps its keys from bubbling, so this listener captures them.
  listen(pressAnywhere, true)
  listen(press, false)
  for (const type of ['pointerdown', 'keyup'] as const)
    target.addEventListener(type, noteInput, { capture: true, signal: stop.signal })
  return () => stop.abort()
}

export function listenToKeys(store: StoreApi<Store>): void {
  store.subscribe(({ presenting }) => {
    hasPresented ||= presenting
  })
  store.subscribe(noteEndOfMotion)
  listenToWindow(store, window)
}
