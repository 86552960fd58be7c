/** Uses the page's own store, and records the links that it writes with what they show. */

import { levelOfPacket } from '../../../analysis/inside/packet-level.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { rulesStep } from '../../../scenario/document/rules/rule-runs.ts'
import { twoMachines } from '../../../scenario/document/templates/two-machines.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { SHORT_COURSE } from '../../../scenario/registry/lectures.ts'
import { lessonModelOf } from '../../../ui/drawing/picture/load-model.ts'
import { press, pressesHere } from '../../../ui/experimenting/sandbox/pressing.ts'
import { countChoices, setCount } from '../../../ui/store/changes/machine-counts.ts'
import { leaveTo, lookInside } from '../../../ui/store/inside/entering.ts'
import { offeredLevel } from '../../../ui/store/inside/level-here.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import {
  linkToPractice,
  linkTo as linkToStart,
  linkToStep,
} from '../../../ui/store/links/plain-links.ts'
import { openAccount } from '../../../ui/store/modes/account.ts'
import { testPage } from '../../page/page.ts'
import { drawnIn, factsOf, pageAt, stateAt } from '../screen-facts.ts'
import { openFile } from '../sections.ts'
import { linkTo } from './links.ts'

type NamedLink = readonly [name: string, link: string]
type Page = ReturnType<typeof testPage>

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
  Files: { tab: 'diagram', figure: 'replicas' },
  Timeline: { tab: 'timeline', figure: null },
  Wire: { tab: 'wire', figure: null },
} as const

async function* eachTab({ store, state, act }: Page, subject: string): AsyncGenerator<NamedLink> {
  for (const [name, view] of Object.entries(SHELL_TABS)) {
    await act(() => store.setState(view))
    yield [`${name} of ${subject}`, linkOf(state())]
  }
}

async function* wholeSystemLinks(): AsyncGenerator<NamedLink> {
  const page = testPage()
  const { state, act, open } = page
  await open(libraryDocument('whole-system'))
  await act(({ storyStep }) => storyStep(1, true))
  yield* eachTab(page, 'a step')
  await act(({ visit }) => visit('sandbox'))
  yield ['an empty shell', linkOf(state())]
  await act(({ typeLine }) => typeLine('W1', 'make'))
  yield* eachTab(page, 'a build')
}

async function afterBuild(): Promise<Page> {
  const page = testPage()
  await page.open(libraryDocument('whole-system'), { entersSandbox: true })
  await page.act(({ typeLine }) => typeLine('W1', 'make'))
  return page
}

async function* levelLinks(): AsyncGenerator<NamedLink> {
  const page = await afterBuild()
  const { store, state, act } = page
  const enter = (name: string) => act(() => lookInside(store, name))
  await enter(offeredLevel(state()).outer)
  yield ['a command', linkOf(state())]
  await enter(offeredLevel(state()).name)
  yield* eachTab(page, 'a transaction')
  for (const name of ['a message', 'a frame']) {
    await enter(offeredLevel(state()).name)
    yield [name, linkOf(state())]
  }
  await act(() => leaveTo(store, null))
  await page.open(libraryDocument('multicast-or-unicast'))
  await act(({ storyStep }) => storyStep(1, true))
  const model = lessonModelOf(state().run)
  const levels = model.traffic.all.map(({ entity }) =>
    levelOfPacket(model, { entity: model.trace.nameOf(entity) }),
  )
  await enter(levels.find((level) => level?.title.endsWith('to a group')).name)
  yield ['a message to a group', linkOf(state())]
}

async function* otherSystemLinks(): AsyncGenerator<NamedLink> {
  const { store, state, act } = await afterBuild()
  for (const [key, label] of [
    ['pool', 'Halve the pool'],
    ['workstations', 'Add a workstation'],
    ['fileServers', 'Remove a file server'],
    ['fileServers', 'Add a second site'],
  ]) {
    const choice = countChoices(state(), key).find((each) => each.label === label)
    await act(() => setCount(store, choice))
    yield [`a build after “${label}”`, linkOf(state())]
  }
  await act(({ typeLine }) => typeLine('W3', 'cat /remote/hello'))
  yield ['a file of the second site', linkOf(state())]
}

async function* accountLinks(id: string): AsyncGenerator<NamedLink> {
  const { store, state, act, open } = testPage()
  await open(libraryDocument(id), { entersSandbox: true })
  for (const button of [0, 0]) await act(() => press(store, button))
  await act(() => openAccount(store))
  yield [`the result of Explain in ${id}`, linkOf(state())]
  await act(({ storyStep }) => storyStep(-1))
  yield [`an earlier page of Explain in ${id}`, linkOf(state())]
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

function linkWithLevel(): NamedLink {
  const inputs = defaultInputs(libraryDocument('lost-reply'))
  const step = { time: 2e6, title: 'The request', text: 'A sends.' }
  const annotation = {
    title: 'A lesson that looks inside',
    steps: [{ ...step, inside: 'message:A.client/send1' }],
    takeaway: '',
    run: { switches: {}, seed: inputs.seed, interventions: [] },
  }
  const cursor = { time: step.time, ordinal: -1 }
  return ['a teacher’s step inside a message', linkTo(inputs, { annotation, cursor })]
}

async function* plainLinks(): AsyncGenerator<NamedLink> {
  yield linkWithNotes()
  yield* wholeSystemLinks()
  for (const document of library)
    if (document.switches.some(({ key }) => key === 'byHand')) yield* sandboxLinks(document)
}

/** The lessons' own tests draw their steps and Sandboxes, so only these links have their picture recorded. */
async function* drawnLinks(): AsyncGenerator<NamedLink> {
  yield linkWithLevel()
  yield* levelLinks()
  yield* otherSystemLinks()
  for (const id of ['two-phase-commit', 'raft-log']) yield* accountLinks(id)
}

async function* protocolLinks(): AsyncGenerator<NamedLink> {
  for (const document of library.filter(({ rules, view }) => rules && view?.states)) {
    const { state, act } = await pageAt(linkToStep(document, rulesStep(document).id))
    for (const tab of ['rules', 'states']) {
      await act(({ setTab }) => setTab(tab))
      yield [`the ${tab} of ${document.id}`, linkOf(state())]
    }
  }
}

async function* roundLinks(): AsyncGenerator<NamedLink> {
  for (const id of ['lost-reply', 'paxos']) {
    const { state, act } = await pageAt(linkToPractice(libraryDocument(id)), testPage())
    yield [`a round of ${id}`, linkOf(state())]
    await act(({ choose }) => choose(0))
    await act(({ storyStep }) => storyStep(1))
    yield [`an answer in a round of ${id}`, linkOf(state())]
  }
}

export async function recordScreens(): Promise<object[]> {
  const screens = []
  for await (const [name, link] of drawnLinks()) {
    const state = await stateAt(link)
    screens.push({ name, link, facts: factsOf(state), drawn: drawnIn(state) })
  }
  for await (const [name, link] of plainLinks())
    screens.push({ name, link, facts: factsOf(await stateAt(link)) })
  // These pages may come to rest at another instant.
  for (const links of [protocolLinks, roundLinks])
    for await (const [name, link] of links()) {
      const { place, tab, round, isAnswer } = factsOf(await stateAt(link))
      screens.push({ name, link, facts: { place, tab, round, isAnswer } })
    }
  return screens
}

export const recordCourse = (): object[] =>
  SHORT_COURSE.lessons.map((scenario) => ({
    scenario,
    path: SHORT_COURSE.id,
    link: linkToStart(libraryDocument(scenario)),
  }))

/** A teacher's scenario file with readings. */
export async function recordReadings(): Promise<object[]> {
  const readings = [
    {
      citation: 'Birrell & Nelson, “Implementing Remote Procedure Calls” (1984)',
      url: 'https://example.org/rpc.pdf',
      why: 'It explains why a reply can serve as an acknowledgement.',
    },
    { citation: 'The <b>course</b> notes, **chapter 2**' },
  ]
  const text = JSON.stringify({ ...JSON.parse(twoMachines), notes: { readings } }, null, 2)
  const { state, open } = testPage()
  await open(openFile({ text }), { authored: true })
  return [{ text, drawn: drawnIn(state()) }]
}
