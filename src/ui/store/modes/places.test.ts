// @slow
// The three places keep their state, and the picture is held while a run is simulated.

import { expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { testPage } from '../../../testing/page/page.ts'
import { SimulationClient } from '../../../worker/client.ts'
import { isHistoryFolded } from '../../drawing/picture/stage/seating.ts'
import { spokenEvents } from '../../experimenting/sandbox/latest-events.tsx'
import { explanationHere } from '../changes/experiment.ts'
import { linkOf, readLink } from '../links/link.ts'
import { stepFocus } from '../pictures/step-focus.ts'
import { shownState } from '../runs/held.ts'
import { questionHere } from '../story/questions.ts'
import { pageHere } from '../story/steps.ts'
import { placeOf } from './mode.ts'
import { placesHere, startAgain } from './places.ts'

async function opened(id) {
  const page = testPage()
  await page.open(libraryDocument(id))
  const link = () => linkOf(page.state())
  const visit = (place) => page.act((s) => s.visit(place))
  const crash = (target) =>
    page.act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target }))
  const call = (text) =>
    page.act((s) => s.intervene({ time: s.cursor.time, action: 'call', target: 'C', text }))
  const openLink = async (text) => {
    const { opening } = await readLink(text, libraryDocument)
    await page.act((s) => s.openRun(opening))
  }
  return { ...page, link, visit, crash, call, openLink }
}

const toQuestion = async ({ state, act }) => {
  while (!questionHere(state())) await act((s) => s.storyStep(1))
}

const LESSON_STATES = {
  'a step': (page) => page.act((s) => s.storyStep(1)),
  'an answer': async (page) => {
    await toQuestion(page)
    await page.act((s) => s.reveal())
  },
  'an experiment': (page) => page.crash('P2'),
  'the takeaway': async ({ state, act }) => {
    while (state().mode.kind !== 'takeaway') await act((s) => s.storyStep(1))
  },
}

test.each(Object.keys(LESSON_STATES))(
  'from %s, every place is found as it was left',
  async (name) => {
    const page = await opened('two-phase-commit')
    await LESSON_STATES[name](page)
    const lesson = page.link()
    await page.visit('sandbox')
    await page.call('begin T')
    const sandbox = page.link()
    for (const place of ['map', 'lesson', 'map', 'sandbox', 'lesson', 'sandbox']) {
      await page.visit(place)
      expect(placeOf(page.state())).toBe(place)
      if (place !== 'map') expect(page.link()).toBe(place === 'lesson' ? lesson : sandbox)
    }
    await page.act((s) => s.undo())
    expect([page.state().mode.kind, page.state().inputs.interventions]).toEqual(['operations', []])
  },
)

test('an open question is still open after a visit to the Sandbox, and keeps the map closed', async () => {
  const page = await opened('two-phase-commit')
  await toQuestion(page)
  const { openQuestion } = page.state()
  for (const place of ['sandbox', 'lesson', 'map']) await page.visit(place)
  expect(page.state()).toMatchObject({ mode: { kind: 'story' }, openQuestion })
  expect(openQuestion).not.toBeNull()
})

test('the Sandbox’s pause does not hold up an experiment in the Lesson', async () => {
  const page = await opened('two-phase-commit')
  await page.visit('sandbox')
  await page.act((s) => s.play(false))
  await page.call('begin T')
  expect(page.state().mode.isPaused).toBe(true)
  await page.visit('lesson')
  await page.crash('P2')
  expect(page.state().cursor).toEqual(explanationHere(page.state()).steps.at(-1).picture.to)
})

test('Start again empties the Sandbox, and Undo fills it again', async () => {
  const page = await opened('two-phase-commit')
  await page.visit('sandbox')
  await page.call('begin T')
  const link = page.link()
  await page.act(() => startAgain(page.store))
  expect(page.state().inputs.interventions).toEqual([])
  await page.act((s) => s.undo())
  expect(page.link()).toBe(link)
})

test('a typed session outlasts the Lesson, and also a new session that is begun there', async () => {
  const page = await opened('whole-system')
  const type = (text) => page.act((s) => s.typeLine('W1', text))
  const lesson = page.link()
  await type('ls')
  const session = page.link()
  await page.visit('lesson')
  await page.act((s) => s.notify(null))
  expect(page.link()).toBe(lesson)
  await page.visit('sandbox')
  expect(page.link()).toBe(session)
  await page.visit('lesson')
  await type('pwd')
  await page.act((s) => s.undo())
  expect(page.link()).toBe(session)
})

test.each([
  [
    'two-phase-commit@3~byHand=on!do=60ms:call:C:begin$20T!t=61000000!step=problem!experiment=2',
    'sandbox',
  ],
  ['whole-system@2!do=0ms:type:W1:ls!t=1000000', 'sandbox'],
  ['two-phase-commit@3!t=5!pane=try', 'lesson'],
  ['two-phase-commit@3!t=5!whatif=crash', 'map'],
])(
  'the released link %s opens in the %s, from which the Lesson is one press away',
  async (text, place) => {
    const page = await opened('lost-reply')
    await page.openLink(signLink(`p.${text}`))
    expect(placeOf(page.state())).toBe(place)
    expect(page.state().listsSuggestions).toBe(text.includes('pane=try'))
    const link = page.link()
    await page.visit('lesson')
    expect(page.state().mode.kind).toBe('story')
    if (place !== 'sandbox') return
    await page.visit('sandbox')
    expect(page.link()).toBe(link)
  },
)

test('a challenge has no other place', async () => {
  const document = libraryDocument('two-phase-commit')
  const page = testPage()
  await page.open(document, { challenge: document.challenges[0].id })
  expect(placesHere(page.state())).toEqual(['lesson'])
})

test('the picture is held until the changed run is explained', async () => {
  const page = await opened('two-phase-commit')
  const { run } = page.state()
  const shown = []
  page.store.subscribe(() => shown.push(shownState(page.state())))
  await page.crash('P2')
  const isWhole = (state) => state.run === run || explanationHere(state) !== null
  expect(shown.some((state) => state.run === run)).toBe(true)
  expect(shown.every(isWhole)).toBe(true)
  expect(page.state().held).toBeNull()
})

test('a run that fails leaves the old one on screen, and the page names the cause', async () => {
  const page = await opened('two-phase-commit')
  const [link, step] = [page.link(), pageHere(page.state())]
  vi.spyOn(SimulationClient.prototype, 'run').mockImplementationOnce((_, listener) => {
    queueMicrotask(() => listener.failed('the run has too many events'))
    return () => undefined
  })
  await page.crash('P2')
  expect([page.link(), pageHere(page.state())]).toEqual([link, step])
  expect(page.state().notice.sentence).toBe('The run has too many events. Nothing was changed.')
})

/** A page with one operation in its Sandbox, back in the Lesson. */
async function withSandbox() {
  const page = await opened('two-phase-commit')
  await page.visit('sandbox')
  await page.call('begin T')
  const { interventions } = page.state().inputs
  await page.visit('lesson')
  return { ...page, interventions }
}

const DETOURS = {
  'the next lesson': async (page) => {
    page.store.setState({ successor: 'lost-reply' })
    await LESSON_STATES['the takeaway'](page)
    for (const direction of [1, -1]) await page.act((s) => s.storyStep(direction))
  },
  'the lab': async (page) => {
    await page.act((s) => s.openLab())
    await page.openLink(page.state().origin.link)
  },
  'the browser’s Back button': async (page) => {
    const link = page.link()
    await page.crash('P2')
    await page.openLink(link)
  },
  'an edit': (page) => page.open({ ...page.state().document }, { isEdit: true }),
}

test.each(Object.keys(DETOURS))('the Sandbox outlasts %s', async (name) => {
  const page = await withSandbox()
  await DETOURS[name](page)
  await page.visit('sandbox')
  expect(page.state().inputs.interventions).toEqual(page.interventions)
  expect(spokenEvents(page.state()).at(-1)?.sentence).toBe('T begins.')
})

test('Compare in the Lesson does not show a run of the Sandbox', async () => {
  const page = await opened('two-phase-commit')
  const { inputs } = page.state()
  await page.crash('P2')
  await page.visit('sandbox')
  await page.call('begin T')
  await page.visit('lesson')
  await page.act((s) => s.compare())
  expect(page.state().other.inputs).toEqual(inputs)
})

test.each(['lesson', 'sandbox'])(
  'in the %s, one Undo takes back a slider’s values and nothing else',
  async (place) => {
    const page = await opened('two-phase-commit')
    await page.visit(place)
    await page.crash('P2')
    const link = page.link()
    for (const value of [4, 5]) await page.act((s) => s.setParameter('participants', value))
    await page.act((s) => s.undo())
    expect(page.link()).toBe(link)
  },
)

test('Cancel restores a value that would have stayed through the steps', async () => {
  const page = await opened('two-phase-commit')
  const link = page.link()
  await page.act((s) => {
    s.setParameter('participants', 5)
    s.cancelRun()
  })
  expect([page.link(), page.state().changes]).toEqual([link, {}])
})

test('a link whose run is cancelled says so, and neither keeps the old picture nor skips to the takeaway', async () => {
  const page = await opened('two-phase-commit')
  const { opening } = await readLink(page.link(), libraryDocument)
  await page.visit('sandbox')
  await page.act((s) => {
    s.openRun(opening)
    s.cancelRun()
  })
  expect(page.state()).toMatchObject({
    held: null,
    mode: { kind: 'story' },
    refused: 'Simulation cancelled.',
  })
})

test('a program that pages back leaves an empty Sandbox for the lesson', async () => {
  const page = await opened('two-phase-commit')
  await page.visit('sandbox')
  await page.act((s) => s.storyStep(-1, true))
  expect(page.state().mode.kind).toBe('story')
})

test('a link shows an experiment’s history unless its sender saw the stage alone', async () => {
  const page = await opened('paxos')
  const isFolded = () => isHistoryFolded(stepFocus(page.state()).show)
  await page.act((s) => s.intervene({ time: 0, action: 'crash', target: 'A1' }))
  const link = page.link()
  expect(isFolded()).toBe(true)
  await page.openLink(link)
  expect([isFolded(), page.link()]).toEqual([true, link])
  const { state } = decodeLink(link)
  await page.openLink(encodeLink({ ...state, view: USUAL_VIEW }))
  expect(isFolded()).toBe(false)
})

test('in the Lesson, an operation leaves time for the next, so that a transaction commits', async () => {
  const page = await opened('two-phase-commit')
  for (const text of ['begin T', 'write T a 1', 'commit T']) await page.call(text)
  expect(explanationHere(page.state()).title).toBe('T commits')
})
