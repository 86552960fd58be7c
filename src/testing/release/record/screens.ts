/** Uses the page's own store, and records the links that it writes with what they show. */
import { defaultInputs } from '../../../document/default-inputs.ts'
import type { ScenarioDocument } from '../../../document/document.ts'
import { library, libraryDocument } from '../../../registry/catalogue.ts'
import { lessonModelOf } from '../../../ui/picture/load-model.ts'
import { press, pressesHere } from '../../../ui/sandbox/pressing.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { testPage } from '../../page.ts'
import { screenFacts } from '../screen-facts.ts'
import { linkTo } from './links.ts'

type NamedLink = readonly [name: string, link: string]

async function* sandboxLinks(document: ScenarioDocument): AsyncGenerator<NamedLink> {
  const { store, state, act, open } = testPage()
  const named = (when: string): NamedLink => [`${document.id} ${when}`, linkOf(state())]
  await open(document, { entersSandbox: true })
  for (const button of pressesHere(state()).keys()) {
    await act(() => press(store, button))
    if (button === 0) yield named('after a press')
  }
  const target = state().run.setup.hosts.at(-1).name
  await act((page) => page.intervene({ time: page.cursor.time, action: 'crash', target }))
  await act((page) => page.setTab('timeline'))
  yield named('after a crash')
}

const SHELL_TABS = {
  Messages: { tab: 'diagram', figure: 'sequence' },
  Activity: { tab: 'diagram', figure: 'activity' },
  Files: { tab: 'diagram', figure: 'replicas' },
  Timeline: { tab: 'timeline', figure: null },
  Wire: { tab: 'wire', figure: null },
} as const

async function* wholeSystemLinks(): AsyncGenerator<NamedLink> {
  const { store, state, act, open } = testPage()
  async function* eachTab(subject: string): AsyncGenerator<NamedLink> {
    for (const [name, view] of Object.entries(SHELL_TABS)) {
      await act(() => store.setState(view))
      yield [`${name} of ${subject}`, linkOf(state())]
    }
  }
  await open(libraryDocument('whole-system'))
  await act((page) => page.storyStep(1, true))
  yield* eachTab('a step')
  await act((page) => page.visit('sandbox'))
  yield ['an empty shell', linkOf(state())]
  await act((page) => page.typeLine('W1', 'make'))
  yield* eachTab('a build')
  const topics = [...lessonModelOf(state().run).topics.values()].find((each) => each.length > 1)
  for (const topic of topics) {
    await act(() => store.setState({ topic }))
    yield* eachTab(topic)
  }
}

function linkWithNotes(): NamedLink {
  const inputs = defaultInputs(libraryDocument('lost-reply'))
  const choices = [
    { text: 'Once', is: '=', value: '' },
    { text: 'Twice', is: '=', value: '', feedback: 'The server filters **duplicates**.' },
  ]
  const question = { text: 'How often does it run?', correct: 0, choices, because: 'It is known.' }
  const annotation = {
    title: 'A lesson with notes',
    steps: [
      { time: 1e6, title: 'The request', text: 'A sends.', note: 'Ask “why?”.\n\nThen wait.' },
      { time: 2e6, title: 'The reply', text: 'It is lost.', note: 'A cannot tell.', question },
    ],
    takeaway: 'Retransmit, and filter duplicates.',
    run: { switches: {}, seed: inputs.seed, interventions: [] },
  }
  return ['a teacher’s notes', linkTo(inputs, { annotation })]
}

async function* allLinks(): AsyncGenerator<NamedLink> {
  yield linkWithNotes()
  yield* wholeSystemLinks()
  for (const document of library)
    if (document.switches.some(({ key }) => key === 'byHand')) yield* sandboxLinks(document)
}

export async function recordScreens(): Promise<{ name: string; link: string; facts: object }[]> {
  const screens = []
  for await (const [name, link] of allLinks())
    screens.push({ name, link, facts: await screenFacts(link) })
  return screens
}
