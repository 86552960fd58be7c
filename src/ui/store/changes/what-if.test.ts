// @slow
// The map in the store. Its runs are made in this process, as a worker would make them.

import { expect, test } from 'vitest'
import { cached } from '../../../base/cached.ts'
import { triesAsShown } from '../../../many-runs/what-if/as-shown.ts'
import { faultMapOf } from '../../../many-runs/what-if/fault-map.ts'
import { lineText } from '../../../many-runs/what-if/results/window-list.ts'
import { roundOf } from '../../../scenario/document/story/case-rounds.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { HALF_SENT } from '../../../testing/fixtures/half-sent.ts'
import { testPage } from '../../../testing/page/page.ts'
import { documentFrom } from '../../../testing/protocols/planted.ts'
import { cuesOf } from '../../teaching/presenter/cues.ts'
import { linkOf, readLink } from '../links/link.ts'
import { chooseKind, chooseWindow } from '../modes/map.ts'
import { answerHere, experimentHere, isAtTakeaway } from '../modes/mode.ts'
import { isListFolded, withCauses } from '../pictures/experiment-focus.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { questionHere } from '../story/questions.ts'
import { pageHere } from '../story/steps.ts'
import { explanationHere } from './experiment.ts'
import { isSameRun } from './values.ts'
import {
  isAskedLater,
  isOwnBaseline,
  mapChoice,
  mapJobOf,
  mapLines,
  otherRunNote,
  showsMap,
} from './what-if.ts'

async function tryAll(job) {
  const map = await faultMapOf(job.document, job.inputs, job.kind)
  const tryPoint = triesAsShown(map, job)
  const outcomes = new Map()
  for (const index of map.points.keys()) outcomes.set(index, await tryPoint(index))
  return { points: map.points, outcomes }
}

/** A map takes up to hundreds of runs, and several pages ask for the same one. */
const mapsOf = cached(() => new Map())

async function fill(page) {
  const job = mapJobOf(page.state())
  const { document, inputs, baseline, kind, showsCode } = job
  const runs = [inputs, baseline].map((each) => each && runKey(document, each))
  const key = JSON.stringify([runs, kind, showsCode])
  const tried = await mapsOf(document).getOrInsertComputed(key, () => tryAll(job))
  page.store.setState({ faultMap: { ...tried, expected: null, failure: null } })
}

async function opened(id, prepare) {
  const page = testPage()
  await page.open(libraryDocument(id) ?? documentFrom(HALF_SENT[id]))
  await prepare?.(page)
  await page.act((s) => s.visit('map'))
  await fill(page)
  return page
}

const RUNS = {
  'the lesson’s run': ['lost-reply'],
  'a run with the user’s fault': [
    'two-phase-commit',
    (page) => page.act((s) => s.intervene({ time: 61e6, action: 'crash', target: 'P3' })),
  ],
  'a run by hand': [
    'lost-reply',
    async (page) => {
      await page.act(() => page.store.getState().visit('sandbox'))
      await page.act((s) => s.intervene({ time: 0, action: 'call', target: 'A', text: 'add 5' }))
    },
  ],
  'a run beside its code': ['paxos', (page) => page.store.setState({ code: true })],
  'a run on disks without a machine’s lane': ['stable-storage'],
}

test.each(Object.keys(RUNS))('in %s, each line says what its experiment says', async (name) => {
  const page = await opened(...RUNS[name])
  const { inputs } = page.state()
  const experiment = experimentHere(page.state())
  const lines = mapLines(page.state())
  expect(lines.length).toBeGreaterThan(1)
  for (const { windows, number } of lines) {
    const window = windows.at(-1)
    chooseWindow(page.store, window)
    await page.act((s) => s.watchChoice())
    expect(page.state().inputs.interventions).toContain(window.point.fault)
    const explanation = explanationHere(page.state())
    expect(explanation.title).toBe(window.outcome.title)
    expect(explanation.case?.id ?? null).toBe(window.outcome.case)
    await page.act((s) => s.visit('map'))
    expect(page.state().inputs).toBe(inputs)
    expect(experimentHere(page.state())?.baseline).toBe(experiment?.baseline)
    expect(mapChoice(page.state()).line.number).toBe(number)
  }
})

test.each(Object.keys(RUNS))(
  'in %s, a watched fault’s link leads back to the map',
  async (name) => {
    const sender = await opened(...RUNS[name])
    chooseKind(sender.store, 'reboot')
    await fill(sender)
    const mapped = mapJobOf(sender.state())
    const { windows, number } = mapLines(sender.state()).at(-1)
    chooseWindow(sender.store, windows[0])
    await sender.act((s) => s.watchChoice())
    const page = testPage()
    await page.act((s) => s.openRun(readLink(linkOf(sender.state()), libraryDocument).opening))
    expect(page.state().mode.kind === 'watch').toBe(true)
    const linked = experimentHere(page.state())
    await page.act((s) => s.visit('map'))
    expect(showsMap(page.state())).toBe(true)
    const { document, inputs, baseline, kind } = mapJobOf(page.state())
    expect(kind).toBe('reboot')
    expect(isSameRun(document, inputs, mapped.inputs)).toBe(true)
    expect(isSameRun(document, baseline, linked.baseline)).toBe(true)
    await fill(page)
    expect(mapChoice(page.state()).line.number).toBe(number)
    expect(linkOf(page.state())).not.toContain('watch=')
  },
)

test('a case folds the list and its numbers in the picture', async () => {
  const page = await opened('lost-reply')
  await page.act((s) => s.storyStep(1))
  await page.act((s) => s.watchChoice())
  const causes = () => withCauses(page.state(), pictureRuns(page.state()))[0].causes
  expect([isListFolded(page.state()), causes()]).toEqual([true, undefined])
  page.store.setState({ unfolded: ['plain-account'] })
  expect(causes().length).toBeGreaterThan(0)
})

test('Next goes through the list, and then returns to the story', async () => {
  const page = await opened('lost-reply')
  for (const { number } of mapLines(page.state())) {
    await page.act((s) => s.storyStep(1))
    expect(mapChoice(page.state()).line.number).toBe(number)
  }
  await page.act((s) => s.storyStep(1))
  expect(page.state().mode.kind).toBe('story')
})

test('a link holds the kind of fault and the window', async () => {
  const sender = await opened('lost-reply')
  chooseKind(sender.store, 'lose')
  await fill(sender)
  chooseWindow(sender.store, mapLines(sender.state())[1].windows[0])
  const link = linkOf(sender.state())
  const recipient = testPage()
  await recipient.act((s) => s.openRun(readLink(link, libraryDocument).opening))
  await fill(recipient)
  expect(showsMap(recipient.state())).toBe(true)
  expect(mapChoice(recipient.state())).toEqual(mapChoice(sender.state()))
  expect(readLink(signLink('p.lost-reply@1!whatif=melt'), libraryDocument).sentence).toMatch(
    /whatif/,
  )
})

test('neither a key nor a link opens the map at a question, until it is answered', async () => {
  const page = testPage()
  await page.open(libraryDocument('two-phase-commit'))
  while (!questionHere(page.state())) await page.act((s) => s.storyStep(1))
  await page.act((s) => s.visit('map'))
  expect(page.state().mode.kind).toBe('story')
  const link = linkOf({ ...page.state(), mode: { kind: 'map', of: page.state().mode } })
  await page.act((s) => s.reveal())
  await page.act((s) => s.visit('map'))
  expect(showsMap(page.state())).toBe(true)
  const answered = linkOf(page.state())
  for (const [each, isShown] of [
    [link, false],
    [answered, true],
  ]) {
    const recipient = testPage()
    await recipient.act((s) => s.openRun(readLink(each, libraryDocument).opening))
    expect([each, showsMap(recipient.state())]).toEqual([each, isShown])
  }
})

test.each(['paxos', 'eventual-consistency'])(
  'from every page of %s, the map opens on the cases and closes on that page',
  async (id) => {
    const page = testPage()
    await page.open(libraryDocument(id))
    for (let isLast = false; !isLast;) {
      isLast = isAtTakeaway(page.state())
      const link = linkOf(page.state())
      if (answerHere(page.state()) || !questionHere(page.state())) {
        await page.act((s) => s.visit('map'))
        const job = mapJobOf(page.state())
        expect(showsMap(page.state()), link).toBe(true)
        expect(roundOf(job.document, job.inputs), link).toBeDefined()
        expect(isOwnBaseline(job), link).toBe(true)
        await page.act((s) => s.setPane('story'))
        expect(linkOf(page.state())).toBe(link)
      }
      if (!isLast) await page.act((s) => s.storyStep(1))
    }
  },
)

test('the story resumes where the map was opened, also from a watched fault', async () => {
  const page = await opened('paxos')
  expect(pageHere(page.state())).not.toBe('problem')
  expect(otherRunNote(page.state())).toMatch(
    /^The map shows the run “.+”, not the run of your step/,
  )
  await page.act((s) => s.storyStep(1))
  for (const action of ['watchChoice', 'visit', 'watchChoice', 'resume'])
    await page.act((s) => s[action]('map'))
  expect([pageHere(page.state()), experimentHere(page.state())]).toEqual(['problem', null])
})

test('the user’s own run is mapped as it is', async () => {
  const page = testPage()
  await page.open(libraryDocument('paxos'))
  await page.act((s) => s.intervene({ time: 5e6, action: 'crash', target: 'A1' }))
  const { inputs } = page.state()
  await page.act((s) => s.visit('map'))
  expect(mapJobOf(page.state()).inputs).toBe(inputs)
  expect(otherRunNote(page.state())).toBe('')
})

test('a released link opens the map of its own run, although that has no cases', async () => {
  const link =
    '#s=1p.paxos@1~quorum:1!do=0ns:isolate:A3,P2!seed=6!t=27237000.9!step=problem!whatif=crash!print=0357.1343.fuep2u'
  const page = testPage()
  await page.act((s) => s.openRun(readLink(link, libraryDocument).opening))
  expect(showsMap(page.state())).toBe(true)
  expect(mapJobOf(page.state()).inputs.parameters).toEqual({ quorum: '1' })
})

test('a watched fault is still watched after a visit to the Lesson', async () => {
  const page = await opened('lost-reply')
  await page.act((s) => s.storyStep(1))
  await page.act((s) => s.watchChoice())
  const link = linkOf(page.state())
  for (const place of ['lesson', 'map']) await page.act((s) => s.visit(place))
  expect(linkOf(page.state())).toBe(link)
})

test('a link to a watched fault of the Sandbox keeps the Sandbox’s operations', async () => {
  const sender = await opened(...RUNS['a run by hand'])
  const { interventions } = sender.state().inputs
  await sender.act((s) => s.storyStep(1))
  await sender.act((s) => s.watchChoice())
  const page = testPage()
  await page.act((s) => s.openRun(readLink(linkOf(sender.state()), libraryDocument).opening))
  await page.act((s) => s.visit('sandbox'))
  expect(page.state().inputs.interventions).toEqual(interventions)
})

test('the presenter’s window follows the map’s cases, and tells a case that is played from the map', async () => {
  const { state, act } = await opened('lost-reply')
  const { nextTitle } = cuesOf(state())
  expect(nextTitle).toMatch(/^1\. \w/)
  await act((s) => s.storyStep(1))
  expect(cuesOf(state()).caption).toContain(nextTitle)
  await act((s) => s.watchChoice())
  expect(cuesOf(state())).toMatchObject({
    title: 'The class sees a case being played',
    returnTitle: 'The “What if?” map',
  })
})

test('no case shows a number while the map fills in, because it may still change', async () => {
  const { store, state } = await opened('paxos')
  const texts = () => [...mapLines(state()).map(lineText), cuesOf(state()).nextTitle]
  const finished = texts()
  for (const text of finished) expect(text).toMatch(/^\d+\. /)
  store.setState({ faultMap: { ...state().faultMap, expected: 300 } })
  expect(texts()).toEqual(finished.map((text) => text.replace(/^\d+\. /, '')))
})

test('the verdict on a run waits until the question about that run has been answered', async () => {
  const { state, act, open, finish } = testPage()
  await open(libraryDocument('lost-reply'), { page: { step: 'executed' } })
  await act((s) => s.visit('map'))
  expect(isAskedLater(state())).toBe(true)
  await open(libraryDocument('lost-reply'), { page: { step: 'again' } })
  await finish(act((s) => s.reveal()))
  await act((s) => s.visit('map'))
  expect([showsMap(state()), state().inputs.parameters.duplicateTable]).toEqual([true, 'off'])
  expect(isAskedLater(state())).toBe(false)
})

test('a stored window keeps its outcome beside the crashes between sends', async () => {
  const page = await opened('no second attempt')
  const resultOf = (window) => {
    page.store.setState({ whatIf: { kind: 'crash', window } })
    const { outcome, point } = mapChoice(page.state()).window
    return `${point.fault.action} ${outcome.result}`
  }
  expect(['2ms:crash:O', '4ms:crash:O', '5ms:crash:O'].map(resultOf)).toEqual(
    Array(3).fill('crash ok'),
  )
  expect(resultOf('4ms:crash-before:O/purge.2@C2')).toBe('crash-before blocked')
})

test.each(['crash', 'reboot'])(
  'without a bookmark, a watched %s between sends leads back to its map',
  async (kind) => {
    const page = await opened('a timer’s test')
    chooseKind(page.store, kind)
    await fill(page)
    const line = mapLines(page.state()).find(({ windows }) => windows[0].point.unsent)
    chooseWindow(page.store, line.windows[0])
    await page.act((s) => s.watchChoice())
    expect(page.state().run.summary.violations).toHaveLength(1)
    // A link holds neither the way back nor the map's kind.
    page.store.setState({ back: null, whatIf: { kind: 'lose', window: null } })
    await page.act((s) => s.visit('map'))
    expect(mapJobOf(page.state())).toMatchObject({ kind, inputs: { interventions: [] } })
    await fill(page)
    expect(mapChoice(page.state()).line.number).toBe(line.number)
  },
)
