// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { diagramsOf } from '../../../../testing/library/drawn-diagram.ts'
import { panelsOf, slidesOfStep } from '../../../../testing/library/lesson-pages.ts'
import { slidesOf } from '../../../../testing/library/slides.ts'
import { textsOfSlide } from '../../../../testing/library/stage-texts.ts'
import { records } from '../../../../testing/runs/trial.ts'

const [run] = (await slidesOfStep('k-of-n-replies', 'end'))[1].runs

function diagramWith(changes = {}) {
  const runs = [{ ...run, ...changes }]
  return diagramsOf(runs, panelsOf({ runs }))[0]
}

test('a named wait is one bar with its duration, and its retries are drawn once', () => {
  const { texts, drawn, layout } = diagramWith()
  expect(texts).toContain('waited 653 ms')
  expect(texts).toContain('× 5')
  expect(drawn.filter(({ item }) => item.dashed)).toHaveLength(1)
  expect(layout.waits).toEqual([])
})

test('each blocked client waits until its reply has arrived', async () => {
  const [slide] = await slidesOfStep('coordinator-in-doubt', 'back')
  const items = diagramsOf(slide.runs, panelsOf(slide))[0].drawn.map(({ item }) => item)
  const replies = items.filter(({ label }) => label === 'OK').flatMap(({ arrivals }) => arrivals)
  expect(replies).toHaveLength(2)
  for (const { to, at } of replies)
    expect(items.find(({ node, label }) => node === to && label === 'waiting').end).toBe(at)
})

test('the event that begins a wait is drawn before its bar', async () => {
  const [slide] = await slidesOfStep('token-site', 'delivered')
  const [{ texts, layout }] = diagramsOf(slide.runs, panelsOf(slide))
  const [delivery, wait] = ['mark', 'span'].map((type) =>
    layout.slots.find(({ item }) => item.node.name === 'R2' && item.type === type),
  )
  expect(texts).toContain('waited 20.5 ms')
  expect(wait.x).toBeGreaterThanOrEqual(delivery.box.x + delivery.box.width)
})

test('a wait that is under way tells neither its duration nor its later retries', () => {
  const { texts } = diagramWith({ cursor: { time: 400e6, ordinal: -1 } })
  expect(texts).toContain('waiting')
  expect(texts).toContain('× 3')
  expect(texts).not.toContain('waited')
})

test.each([
  ['k-of-n-replies', 'resend', 'waited 50 ms'],
  ['job-as-a-group', 'end', 'waited 30 ms'],
  ['lost-reply', 'again', 'waited 100 ms'],
])('the bar before a timeout in %s gives the time of its timer', async (lesson, step, text) => {
  expect(await textsOfSlide(lesson, step)).toContain(text)
})

test.each([
  ['sweep-after-crash', 'answer to in-commit', ['waited 802 ms']],
  ['sweep-after-crash', 'sweep', ['waited 802 ms']],
  ['ordered-multicast', 'elected', ['waited 553 ms', 'waited 553 ms']],
])('in %s, each machine that acts on a silence has its bar', async (lesson, slide, bars) => {
  expect((await textsOfSlide(lesson, slide)).match(/waited \d+ ms/g)).toEqual(bars)
})

test.each([
  ['eden-ejects', 'reactivated', ['A', 'H2']],
  ['two-phase-commit', 'answer to restart', ['C']],
])('in %s, %s, the caption’s six tries fill each bar', async (lesson, name, lanes) => {
  const { text, runs } = (await slidesOf(libraryDocument(lesson))).find(
    (each) => each.name === name,
  )
  const { trace } = runs[0].model
  const items = diagramsOf(runs, panelsOf({ runs }))[0].drawn.map(({ item }) => item)
  const bars = items.filter(({ label }) => label === 'waiting')
  expect(text).toMatch(/six (times|tries), 100.ms apart/)
  expect(bars.map(({ node }) => node.name)).toEqual(lanes)
  for (const { at } of bars) {
    // The tries of a message differ only in the number that ends their names.
    const message = trace.nameOf(trace.entity(at)).replace(/\d+$/, '')
    const tries = records(trace, Kind.packetOut)
      .filter((each) => trace.nameOf(trace.entity(each)).startsWith(message))
      .map((each) => Math.round((trace.time(each) - trace.time(at)) / 100e6) * 100)
    expect(tries, message).toEqual([0, 100, 200, 300, 400, 500])
  }
})

test.each([{ lane: 'Z' }, { from: { kind: 'reboot' } }, { to: { kind: 'reboot' } }])(
  'a wait has no bar in a run that lacks %o',
  (missing) => {
    const waits = [{ ...run.step.waits[0], ...missing }]
    expect(diagramWith({ step: { ...run.step, waits } }).texts).not.toContain('wait')
  },
)
