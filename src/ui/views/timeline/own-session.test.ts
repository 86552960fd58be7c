// @slow
// What a lecturer must be able to read on the Timeline of their own scenario.
import { describe, expect, test } from 'vitest'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { lastEventNs, sessionPaceOf } from '../../../analysis/sandbox/session-pace.ts'
import { labelProblems } from '../../../testing/audit/labels.ts'
import {
  drawn,
  fault,
  LAPTOP,
  MAKE,
  modelOf,
  PHONE,
  type,
} from '../../../testing/page/session-chart.ts'
import { overlap } from '../../drawing/picture/sketch.ts'

const PARAMETERS = { pool: 4, printers: 0, fanOut: 'parallel', dirtyKBps: 80 }
const PRESENTED = { width: 990, height: 400 }
const TALL_PHONE = { width: 390, height: 412 }

const blocked = await modelOf(
  [
    type(32, 'echo free > seat'),
    type(135, 'begin'),
    type(139, 'echo Smith > seat'),
    type(185, 'commit'),
    fault(220.5, 'crash', 'W1'),
    type(1474, 'cat seat', 'W2'),
    fault(10820, 'reboot', 'W1'),
    type(10847, 'cat seat', 'W2'),
  ],
  PARAMETERS,
)
const END_MS = 12600

const JOIN = type(40, 'group join workers P1 P2 P3')
const SEND = type(433, 'group send -a workers hello')
const mixed = await modelOf(
  [
    JOIN,
    type(260, 'begin', 'W2'),
    type(305, 'echo 90 > savings', 'W2'),
    SEND,
    type(433, 'commit', 'W2'),
  ],
  PARAMETERS,
)

const linesOf = ({ text }) => text.split('\n')
const noteIn = (chart) => linesOf(chart).find((line) => line.startsWith('Not drawn'))

describe('a coordinator dies after the vote, and a reader keeps trying', () => {
  test.each([LAPTOP, PRESENTED, TALL_PHONE])(
    '$width px show how the doubt begins and ends',
    (box) => {
      const chart = drawn(blocked, END_MS, box)
      expect(chart.axis.isElastic).toBe(true)
      expect(linesOf(chart)).toEqual(
        expect.arrayContaining([
          'PREPARE',
          'YES',
          'LOCKED × 24',
          'DECISION? × 6',
          'DECISION?',
          'ABORTED',
        ]),
      )
      expect(labelProblems(chart.panel)).toEqual([])
    },
  )

  test('the votes stay while the reader waits', () => {
    expect(linesOf(drawn(blocked, 1510))).toEqual(expect.arrayContaining(['PREPARE', 'YES']))
  })

  test('the votes of the second commit are no repeats of the first', () => {
    const timeRange = { from: 0, to: END_MS * 1e6, fitsRun: true }
    const lines = linesOf(drawn(blocked, END_MS, LAPTOP, { timeRange }))
    expect(lines.filter((line) => line.startsWith('YES'))).toEqual(['YES', 'YES'])
  })

  test('the decision that is sent again after the restart names its transaction', () => {
    const lines = linesOf(drawn(blocked, END_MS))
    expect(lines.filter((line) => line.startsWith('COMMIT'))).toEqual(['COMMIT', 'COMMIT T1'])
  })

  test.each([false, true])('a phone gives the outcome (to scale: %s)', (isToScale) => {
    expect(drawn(blocked, END_MS, PHONE, { isToScale }).text).toMatch(
      /(aborted|T2.* ends in abort)$/m,
    )
  })

  test('no label lies under the list Rows', () => {
    const { panel, text, isListOnRight } = drawn(blocked, 1474, { width: 390, height: 230 })
    const list = { x: isListOnRight ? panel.sketch.width - 74 : 6, y: 0, width: 74, height: 26 }
    const covered = panel.sketch.shapes.filter(({ text, box }) => text && overlap(box, list))
    expect(covered.map(({ text }) => text)).toEqual([])
    expect(text).toContain('crashed')
  })
})

describe('the messages that are left out', () => {
  test.each([LAPTOP, PHONE])('have a note in $width px, and are named in words', (box) => {
    const chart = drawn(mixed, 600, box)
    expect(chart.text).toMatch(box === PHONE ? /zoom in/i : /^Not drawn until you zoom in: OK, /m)
    const { whole } = chart.panel.sketch.drawn.find(({ type }) => type === 'timeline')
    expect(whole.drawn.map(({ text }) => text).join()).toMatch(
      /Not drawn until you zoom in: .*OK.*ACK/,
    )
  })

  test('are not named before they are sent', () => {
    expect(noteIn(drawn(mixed, 440))).not.toContain('ACK')
  })

  test('appear in a shorter range, which has no note', () => {
    const chart = drawn(mixed, 600, LAPTOP, { timeRange: { from: 40e6, to: 250e6 } })
    expect(linesOf(chart)).toContain('OK')
    expect(noteIn(chart)).toBeUndefined()
  })

  test('have no note in a build', async () => {
    expect(drawn(await modelOf(MAKE), 4000).text).not.toMatch(/zoom in/i)
  })
})

test('commit has a bar, and its decision a label', () => {
  const { barsOf, text } = drawn(mixed, 600)
  expect(barsOf('W2').map(({ label }) => label)).toEqual(['echo 90', 'commit', 'commit T1'])
  expect(text).toMatch(/^commit T1$/m)
})

test('a pause is a bar of its length', async () => {
  const pause = { ...fault(400, 'pause', 'P2'), amount: 300_000 }
  const model = await modelOf([JOIN, pause, SEND], PARAMETERS)
  const { barsOf, text, x } = drawn(model, 1000)
  const [{ label, box }] = barsOf('P2')
  expect(label).toBe('paused')
  expect(box.width).toBeCloseTo(x(700e6) - x(400e6), 0)
  expect(text).toMatch(/^paused$/m)
})

test('a multicast keeps its colour when it is sent again', async () => {
  const { entity } = mixed.unfolded.all.find(({ label }) => label === 'SEND hello')
  const model = await modelOf(
    [JOIN, fault(433, 'lose', mixed.trace.nameOf(entity)), SEND],
    PARAMETERS,
  )
  const sends = model.overview.all.filter(({ label }) => label === 'SEND hello')
  expect(sends.map(({ tone }) => tone)).toEqual(['group', 'group'])
})

test('a processor without a member is idle', async () => {
  const leave = type(300, 'group leave workers P1')
  const model = await modelOf([JOIN, leave, fault(500, 'crash', 'P2')], PARAMETERS)
  const textsAt = (ms) =>
    ['P1', 'P2', 'P3', 'P4'].map((name) => {
      const { stageRows } = model.cards.find((card) => card.name === name)
      const { history } = stageRows.find(({ label }) => label === 'Text')
      return latest(history, model.trace.firstAt(ms * 1e6)).chips[0]?.text
    })
  expect(textsAt(290)).toEqual(['no text', 'no text', 'no text', 'idle'])
  expect(textsAt(600)).toEqual(['idle', 'crashed', 'no text', 'idle'])
})

describe('an action that sends no packet', () => {
  const JOINS = [
    type(0, ''),
    type(32, 'group join workers W1'),
    type(200, 'group join workers P1'),
    type(500, 'group join workers W2', 'W2'),
  ]

  test('changes the bar of its group, even before any message', async () => {
    const model = await modelOf(JOINS, PARAMETERS)
    expect(drawn(model, 600).text).toContain('W1, W2, P1')
    expect(drawn(await modelOf(JOINS.slice(0, 2), PARAMETERS), 100).text).toContain('group join')
  })

  test.each(['echo hi', 'cd /', 'begin'])('“%s” keeps the cursor on the axis', async (line) => {
    const model = await modelOf([...JOINS, type(900, line)], PARAMETERS)
    const restNs = lastEventNs(model)
    const chart = drawn(model, restNs / 1e6)
    expect(chart.range.to).toBeGreaterThanOrEqual(restNs)
    expect(chart.text).toContain('JOIN workers')
  })

  test('a fault that has no effect keeps the cursor on the axis', async () => {
    const model = await modelOf([...JOINS, fault(900, 'heal', 'cable')], PARAMETERS)
    const { restNs } = sessionPaceOf(model)
    const chart = drawn(model, restNs / 1e6)
    expect(chart.range.to).toBeGreaterThanOrEqual(restNs)
    expect(chart.text).toContain('JOIN workers')
  })
})
