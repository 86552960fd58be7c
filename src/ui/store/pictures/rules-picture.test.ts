// @slow
// The Rules tab: what it draws, when it gives way, and how it is stepped through.

import { describe, expect, test } from 'vitest'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { ownCopy } from '../../../sharing/links/own-copy.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { testPage } from '../../../testing/page/page.ts'
import { legibleSize, sizeBeforeZoom } from '../../drawing/picture/legible-height.ts'
import { scaleFor, sceneOf } from '../../drawing/picture/scene.ts'
import { LARGE, ROOMY } from '../../drawing/picture/sequence/fit.ts'
import { overlap } from '../../drawing/picture/sketch.ts'
import { linkOf, readLink } from '../links/link.ts'
import { isAtTakeaway } from '../modes/mode.ts'
import { isAsking, questionHere } from '../story/questions.ts'
import { pictureRuns } from './step-focus.ts'
import { tabHere } from './tab.ts'

const { store, state, act, open } = testPage()
const LAPTOP = { width: 1006, height: 630 }
const PROJECTOR = { width: 930, height: 650 }
/** The picture's size, and the least type in px: in Present at 1280×720 and 1024×768, and on a phone. */
const SCREENS = [
  [PROJECTOR, 16],
  [{ width: 744, height: 710 }, 14],
  [{ width: 390, height: 330 }, 13],
]

function panelsAt(box = LAPTOP) {
  const runs = pictureRuns(state())
  const size = legibleSize(runs, box)
  const zoom = scaleFor(size)
  return sceneOf(runs, undefined, sizeBeforeZoom(size, zoom)).map((panel) => ({ ...panel, zoom }))
}
const rulesPanel = (box) => panelsAt(box).find(({ name }) => name.endsWith('Rules'))
const sentences = ({ sketch }) =>
  sketch.shapes
    .filter(({ passage }) => /^(rule|detail) /.test(passage?.id))
    .map(({ text, at, size }) => ({ text, at, size }))
const latest = () =>
  rulesPanel().sketch.targets.find(({ description }) => description.includes('latest rule'))

function expectLegible() {
  for (const [box, least] of SCREENS) {
    const panel = rulesPanel(box)
    const { sketch, scale, zoom } = panel
    const texts = sketch.shapes.filter(({ type }) => type === 'text')
    const covered = texts.filter((a) => texts.some((b) => a !== b && overlap(a.box, b.box)))
    const outside = texts.filter(({ box }) => box.x + box.width > sketch.width)
    expect([...covered, ...outside, ...sketch.problems]).toEqual([])
    expect(sentences(panel)[0].size * scale * zoom, `${box.width}`).toBeGreaterThanOrEqual(least)
  }
}

test.each(['two-phase-commit', 'paxos', 'lost-reply'])(
  '%s has legible rules on every page but an open question',
  async (id) => {
    await open(libraryDocument(id), {
      page: { step: libraryDocument(id).story[0].id },
      tab: 'rules',
    })
    let [questions, answers] = [0, 0]
    while (!isAtTakeaway(state())) {
      if (isAsking(state())) {
        questions++
        expect(rulesPanel()).toBeUndefined()
      } else {
        answers += Number(questionHere(state()) !== null)
        expectLegible()
      }
      await act((s) => s.storyStep(1))
    }
    expect(questions).toBeGreaterThan(0)
    expect(answers).toBe(questions)
    await act((s) => s.visit('sandbox'))
    expectLegible()
  },
)

// A lesson's tests follow each other, because only the latest lesson's runs are cached.
describe.for(library.filter(({ rules }) => rules))('$id', (lesson) => {
  test('in Present, the rules are as large as the Diagram’s labels', async () => {
    // An author may give the labels of a crowded Diagram a smaller type.
    const labels = Math.max(ROOMY.size, lesson.byHand?.layout?.typeSize ?? LARGE.size)
    const type = () => {
      const panel = rulesPanel(PROJECTOR)
      return sentences(panel)[0].size * panel.scale
    }
    for (const { id } of lesson.story.filter(({ figures }) => figures?.includes(RULES_FIGURE))) {
      await open(lesson, { page: { step: id }, tab: 'rules' })
      expect(type(), id).toBeGreaterThanOrEqual(labels)
    }
    store.setState({ rulePart: 'simulation' })
    expect(type(), 'under “In this simulation”').toBeGreaterThanOrEqual(labels)
    await act((s) => s.visit('sandbox'))
    expect(type(), 'in the Sandbox').toBeGreaterThanOrEqual(labels)
  })

  test('a slide explains its italics', async () => {
    for (const { id } of lesson.story.filter(({ figures }) => figures?.includes(RULES_FIGURE))) {
      await open(lesson, { page: { step: id } })
      const italics = rulesPanel(PROJECTOR).sketch.shapes.filter(({ spans }) => spans?.[0].isItalic)
      expect(
        italics.some(({ passage }) => passage.id === 'key'),
        id,
      ).toBe(italics.length > 0)
    }
  })
})

test('the arrow keys go from rule to rule, and no sentence moves', async () => {
  await open(libraryDocument('two-phase-commit'), { page: { step: 'rules' }, tab: 'rules' })
  await act((s) => s.seek({ time: 0, ordinal: -1 }))
  const before = sentences(rulesPanel())
  expect(latest()).toBeUndefined()
  await act((s) => s.step(1))
  const { cursor } = state()
  expect(latest().description).toMatch(/^The coordinator, rule 1: .* Last followed by C\./)
  expect(state().announcement).toMatch(/^C follows rule 1\. /)
  await act((s) => s.step(1))
  expect(latest().entity).toBe('vote-yes')
  expect(sentences(rulesPanel())).toEqual(before)
  await act((s) => s.step(-1))
  expect(state().cursor).toEqual(cursor)
})

test('the rules that the run does not use are in italics, except in the Sandbox', async () => {
  const italics = () => {
    const lines = rulesPanel().sketch.shapes.filter(({ spans }) => spans?.[0].isItalic)
    return [...new Set(lines.map(({ passage }) => passage.id))]
  }
  await open(libraryDocument('lost-reply'), { page: { step: 'rules' }, tab: 'rules' })
  await act((s) => s.seek({ time: 0, ordinal: -1 }))
  expect(italics()).toEqual(['rule fail', 'rule start-over', 'key'])
  const spans = rulesPanel().sketch.shapes.flatMap((shape) => shape.spans ?? [])
  const [unused, used] = spans.filter(({ text }) => text === 'NACK')
  expect(unused).toEqual({ ...used, isItalic: true })
  const { description } = rulesPanel().sketch.targets.find(({ entity }) => entity === 'fail')
  expect(description).toContain('This run shows no use of it.')
  await act((s) => s.intervene({ time: 5e6, action: 'crash', target: 'S' }))
  expect(italics()).not.toContain('rule fail')
  expect(italics()).toContain('rule filter')
  await act((s) => s.visit('sandbox'))
  expect(italics()).toEqual([])
})

test('the choice survives a fault, the Sandbox, Present and a link', async () => {
  await open(libraryDocument('two-phase-commit'), { tab: 'diagram' })
  const actions = [
    (s) => s.visit('sandbox'),
    (s) => s.setTab('rules'),
    (s) => s.visit('lesson'),
    (s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'C' }),
    (s) => s.present(true),
    (s) => s.present(false),
    (s) => s.openRun(readLink(linkOf(s), libraryDocument).opening),
  ]
  const tabs = []
  for (const action of actions) {
    await act(action)
    tabs.push(tabHere(state()))
  }
  expect(tabs).toEqual(['diagram', ...Array(6).fill('rules')])
})

test('of two compared runs, the rules say whose they are', async () => {
  await open(libraryDocument('two-phase-commit'), { tab: 'rules' })
  await act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'C' }))
  expect(rulesPanel().name).toBe('Rules')
  await act((s) => s.compare())
  expect(rulesPanel().name).toMatch(/^Only one of two runs · Run 1: C crashes.*: Rules$/)
})

test('a lesson without rules shows its diagram', async () => {
  await open(libraryDocument('message-exchange'), { tab: 'rules' })
  expect(tabHere(state())).toBe('diagram')
})

test('edited code has no rules, and no step that shows them', () => {
  const paxos = libraryDocument('paxos')
  expect(ownCopy(paxos, paxos.protocol).document.rules).toEqual(paxos.rules)
  const { document } = ownCopy(paxos, `${paxos.protocol}\nextra = 1\n`)
  expect(document.rules).toBeUndefined()
  expect(document.story.map(({ id }) => id)).not.toContain('rules')
})
