/** Records a link to each pane and tab, in a lesson, an experiment and a Sandbox. */
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { press } from '../../../ui/experimenting/sandbox/pressing.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { testPage } from '../../page/page.ts'
import { stateAt, viewOf } from '../screen-facts.ts'

type Page = ReturnType<typeof testPage>

const PANES = ['story', 'parameters', 'why', 'about', 'run', 'events'] as const
const TABS = ['diagram', 'rules', 'states', 'timeline', 'wire'] as const

async function* eachView({ store, state, act }: Page, subject: string) {
  const usual = { pane: 'story', tab: 'diagram', card: null, listsSuggestions: false } as const
  const views = [
    ...PANES.slice(1).map((pane) => [`the pane ${pane}`, { pane }]),
    ...TABS.map((tab) => [`the tab ${tab}`, { tab }]),
    ['a parameter’s card', { pane: 'parameters', card: state().document.switches[0].key }],
    ['the suggestions', { listsSuggestions: true }],
  ]
  for (const [name, view] of views) {
    await act(() => store.setState({ ...usual, ...view }))
    yield [`${name} of ${subject}`, linkOf(state())]
  }
  await act(() => store.setState(usual))
}

async function* viewLinks() {
  const page = testPage()
  const { store, state, act, open } = page
  await open(libraryDocument('two-phase-commit'))
  await act(({ storyStep }) => storyStep(1, true))
  yield* eachView(page, 'a step')
  await act(({ intervene }) => intervene({ time: 120e6, action: 'crash', target: 'C' }))
  yield* eachView(page, 'an experiment')
  await open(libraryDocument('lost-reply'), { entersSandbox: true })
  await act(() => press(store, 0))
  yield* eachView(page, 'a Sandbox')
  await open(libraryDocument('lost-reply'))
  await act(({ visit }) => visit('map'))
  yield ['the “What if?” map', linkOf(state())]
  await open(libraryDocument('paxos'))
  yield* eachView(page, 'a Python lesson')
  await open(libraryDocument('paxos'), { code: true })
  yield ['the code of a Python lesson', linkOf(state())]
  await open(libraryDocument('whole-system'), { entersSandbox: true })
  await act(({ typeLine }) => typeLine('W1', 'ls'))
  yield* eachView(page, 'a shell')
}

export async function recordViews(): Promise<object[]> {
  const links = []
  for await (const named of viewLinks()) links.push(named)
  const recorded = []
  for (const [name, link] of links)
    recorded.push({ name, link, facts: viewOf(await stateAt(link)) })
  return recorded
}
