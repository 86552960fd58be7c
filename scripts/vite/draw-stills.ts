/** Draws the still of each page of a lesson, from the states that its page of text was made from. */
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { createStore } from 'zustand/vanilla'
import type { ScenarioDocument } from '../../src/scenario/document/document.ts'
import { NARROW_WINDOW, PHONE_WINDOW } from '../../src/ui/drawing/controls/use-narrow.ts'
import { stillFile } from '../../src/ui/site/still/still-file.ts'
import { StillScreen } from '../../src/ui/site/still/still-screen.tsx'
import type { AppState, Store } from '../../src/ui/store/app-state.ts'
import { StoreContext } from '../../src/ui/store/context.ts'
import { linkOf } from '../../src/ui/store/links/link.ts'
import { linkTo } from '../../src/ui/store/links/plain-links.ts'
import { LARGE_WINDOW } from '../../src/ui/store/modes/shell.ts'
import type { WalkedLesson } from '../../src/ui/teaching/share/walk-lesson.ts'
import { compact } from './compact-svg.ts'

/** The page shows the first drawing whose `media` its window matches. Each is drawn as if the window matched its `queries`. */
const WINDOWS = [
  { media: PHONE_WINDOW, queries: [NARROW_WINDOW, PHONE_WINDOW] },
  { media: 'all', queries: [LARGE_WINDOW] },
]

/** Between two drawings, as while a lesson's pages are turned, no query matches. */
let matching: readonly string[] = []
globalThis.matchMedia = (query) =>
  ({
    get matches() {
      return matching.includes(query)
    },
  }) as MediaQueryList

/** The unseen shapes that take a click are half of a picture's markup. Only a heading's target also draws something, which stays. */
const withoutTargets = (picture: string): string =>
  picture
    .replace(/<(path|rect) [^>]* pointer-events="[^>]*><\/\1>/g, '')
    .replace(/<g role="button"[^>]*><title>.*?<\/title>(.*?)<\/g>/gs, '$1')

function drawScreens(state: AppState): string {
  const value = createStore(() => state as Store)
  const screens = WINDOWS.map(({ media, queries }) => {
    matching = queries
    const screen = createElement(StillScreen, { media })
    return renderToStaticMarkup(createElement(StoreContext, { value }, screen))
  })
  matching = []
  return screens
    .join('')
    .replace(/<svg xmlns.*?<\/svg>/gs, (picture) => withoutTargets(compact(picture)))
    .replaceAll(' style="', ' data-style="')
}

/** The text of each still, by its path in the site. The link of the lesson's card opens the same page as that of its first step. */
export function drawStills(
  document: ScenarioDocument,
  { start, steps, end }: WalkedLesson,
): Record<string, string> {
  const pages = [...steps.flatMap(({ state, answer }) => (answer ? [state, answer] : state)), end]
  const screens = new Map(pages.map((state) => [linkOf(state), drawScreens(state)]))
  screens.set(linkTo(document), screens.get(linkOf(start)) ?? drawScreens(start))
  return Object.fromEntries(
    [...screens].map(([link, markup]) => [
      stillFile(link),
      `<!doctype html><meta charset="utf-8"><meta name="robots" content="noindex"><body data-link="${link}">${markup}`,
    ]),
  )
}
