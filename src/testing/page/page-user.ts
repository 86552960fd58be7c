/** Uses the page without a browser: it acts as the controls do, and reads what the components say. */
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { offersOf } from '../../simulation/trace/calls.ts'
import { LessonSvg } from '../../ui/drawing/picture/lesson-svg.tsx'
import { lessonModelOf } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { plainWords } from '../../ui/drawing/picture/words/words.ts'
import { ask } from '../../ui/experimenting/act/asking.ts'
import { menuPlaceOf } from '../../ui/experimenting/act/faults.tsx'
import { MenuList } from '../../ui/experimenting/act/menu-list.tsx'
import { Choices } from '../../ui/experimenting/act/open-menu.tsx'
import { machineOf } from '../../ui/experimenting/act/picked-entity.ts'
import { ActionList, FoldedActionList } from '../../ui/experimenting/sandbox/list-parts.ts'
import { rowsHere } from '../../ui/experimenting/sandbox/press-rows.ts'
import { press, pressesHere } from '../../ui/experimenting/sandbox/pressing.ts'
import { ModePanel } from '../../ui/lesson/story/panels.tsx'
import { ActionPanel } from '../../ui/site/loading/idle-parts.ts'
import { instantOnScreen } from '../../ui/store/action-menu.ts'
import { StoreContext } from '../../ui/store/context.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { skipToResult } from '../../ui/store/playback/sandbox-clock.ts'
import { testPage } from './page.ts'

await Promise.all([ActionPanel, ActionList, FoldedActionList].map((each) => each.ahead()))

const ENTITIES = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#x27;': "'", '&amp;': '&' }
const LAPTOP_PICTURE = { width: 950, height: 620 }

/** Each paragraph, heading, cell and button ends a line. */
export const textOf = (markup: string): string =>
  markup
    .replace(/<\/(p|h\d|li|th|td|button|summary|text)>/g, '\n')
    .replace(/<[^>]*>/g, '')
    .replace(/&[#\w]+;/g, (entity) => ENTITIES[entity])
    .replaceAll('\u00a0', ' ')

const buttonsIn = (markup: string): string[] =>
  (markup.match(/<button.*?<\/button>/gs) ?? []).map((each) => textOf(each).trim())

export function pageUser(options = {}) {
  const page = testPage(libraryDocument, options)
  const { store, state, act } = page
  const markup = (component, props = {}): string => {
    // Outside a browser, React reads a store's initial state.
    const value = { ...store, getInitialState: state }
    const element = createElement(component, props)
    return renderToStaticMarkup(createElement(StoreContext, { value }, element))
  }
  const text = (component, props = {}): string => textOf(markup(component, props))
  function menuProps(entity?: string) {
    const { run } = state()
    const [model, time] = [lessonModelOf(run), instantOnScreen(state())]
    const place = menuPlaceOf(run, { time, ordinal: -1 }, entity)
    const machine = entity && machineOf(model, entity)
    return { menu: { subject: { entity }, time }, run, model, place, machine }
  }
  return {
    ...page,
    markup,
    text,
    /** The text of the side column. */
    column: (): string => text(ModePanel),
    picture: (): string => markup(LessonSvg, { runs: pictureRuns(state()), size: LAPTOP_PICTURE }),
    words: (): string => plainWords(sceneOf(pictureRuns(state()), undefined, LAPTOP_PICTURE)),
    rows: (): string[] => rowsHere(state()).map(({ label, words }) => `${label}: ${words}`),
    /** The buttons of the list of machines and messages. */
    list: (): string[] => buttonsIn(markup(MenuList, menuProps())),
    /** The buttons of a machine's or a process's menu, or of its page “More faults…”. */
    menu: (entity: string, isMore = false): string[] =>
      buttonsIn(markup(Choices, { ...menuProps(entity), isMore })),
    async follow(link: string, author?): Promise<void> {
      const { opening } = await readLink(link, libraryDocument, author)
      await act((s) => s.openRun(opening))
    },
    /** Presses one of the Sandbox's buttons. */
    async press(label: string): Promise<void> {
      const index = pressesHere(state()).findIndex((each) => each.label === label)
      if (index < 0) throw new Error(`The Sandbox has no button “${label}”.`)
      await act(() => press(store, index))
    },
    /** Asks for the operation with this label. Arguments that are not named keep their usual values. */
    ask(machine: string, label: string, named = {}, time?: number): Promise<void> {
      const offer = offersOf(state().run.setup.offers, machine).find((each) => each.label === label)
      const words = offer.args.map(({ name, usual }) => named[name] ?? usual)
      return act(() => ask(store, machine, offer, words, time))
    },
    fault: (action: string, target: string, more = {}): Promise<void> =>
      act((s) => s.intervene({ time: instantOnScreen(s), action, target, ...more })),
    pause: (): Promise<void> => act((s) => s.play(false)),
    skip: (): Promise<void> => act(() => skipToResult(store)),
  }
}

export async function userOf(lesson: string, opening = {}): Promise<ReturnType<typeof pageUser>> {
  const user = pageUser()
  await user.open(libraryDocument(lesson), opening)
  return user
}
