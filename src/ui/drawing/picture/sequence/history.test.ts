// @slow
import { expect, test } from 'vitest'
import { withSubject } from '../../../../analysis/lesson/subject.ts'
import { explain } from '../../../../explanation/explain.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { faultsIn } from '../../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { stage } from '../../../../testing/experiments/staged.ts'
import { placeCauses } from '../cause-places.ts'
import { momentOf } from '../moment.ts'
import { sceneOf } from '../scene.ts'
import { Sketch } from '../sketch.ts'
import { drawHistoryControls, PAN_PER_ITEM } from './history-controls.ts'
import { layoutOf } from './layout.ts'

/** Returns a function that gives the targets of the history at the result. */
async function historyOf(id, faults, parameters = {}, width = 930) {
  const document = { ...libraryDocument(id), outcomes: [] }
  const baseline = await explainedRun(document, { parameters })
  const run = await explainedRun(document, { parameters, interventions: faultsIn(faults) })
  const { picture } = explain({ document, run, baseline }).steps.at(-1)
  return ({ pan = 0, opened = [], still } = {}) => {
    const show = { ...picture.show, history: { ...picture.show.history, opened, still } }
    const runs = [{ model: run.model, cursor: picture.to, step: { ...picture, show } }]
    return sceneOf(runs, undefined, { width, height: 610 }, { zoom: 1, pan }).at(-1).sketch.targets
  }
}

const ofType = (targets, type) => targets.filter((each) => each.type === type)
const button = (targets, word) =>
  ofType(targets, 'scroll').find(({ label }) => label.includes(word))

test('a number in a crowded history keeps off the other machines’ lines', async () => {
  const steps =
    'C1:begin, C2:begin, C1:read 0, C1:write 1 44, C2:write 0 55, C2:write 1 66, C2:commit, +120:C1:commit'
  const { screen, drawing } = await stage('optimistic-pages', 4, steps)
  const { panels, views } = drawing()
  const { sketch } = views[0]
  const call = screen.lines.findLast(({ isFault, machine }) => isFault && machine === 'C2')
  const laneAt = (y) => sketch.lanes.toSorted((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0]
  const own = sketch.lanes.find(({ name }) => name.startsWith('C2'))
  // Every place near the call is taken.
  sketch.signs.push({ x: 0, y: own.y - 35, width: sketch.width, height: 70 })
  const panel = panels.find((each) => each.sketch === sketch)
  const [{ at }] = placeCauses(panels, [call])
  expect(laneAt((at[1] - panel.y) / panel.scale)).toBe(own)
})

test('the count of a fold has a button’s outline', async () => {
  const { drawing } = await stage('lost-reply', 1, 'A:add 5, +20:crash:S, A:get')
  const { targets, shapes } = drawing().views[0].sketch
  const folds = ofType(targets, 'fold')
  expect(folds).not.toEqual([])
  for (const { box } of folds)
    expect(shapes).toContainEqual(expect.objectContaining({ type: 'rect', box, stroke: 'edge' }))
})

test('a still history shows the fault, and has no buttons', async () => {
  const view = await historyOf('two-phase-commit', '1ms:reboot:P3')
  const showsFault = (targets) => targets.some(({ label }) => /crashed|restart/.test(label))
  expect(showsFault(view({ still: 'result' }))).toBe(false)
  expect(showsFault(view({ still: 'entry' }))).toBe(true)
  expect(ofType(view({ still: 'result' }), 'scroll')).toEqual([])
})

test('an experiment rests once the write that ends the last doubt is complete', async () => {
  const document = libraryDocument('two-phase-commit')
  const baseline = await explainedRun(document, {})
  const run = await explainedRun(document, { interventions: faultsIn('90ms:crash:P1') })
  const { to } = explain({ document, run, baseline }).steps.at(-1).picture
  const { cards, trace } = run.model
  const { statuses } = cards.find(({ name }) => name === 'P3')
  expect(statuses.findLast(({ at }) => at < trace.prefix(to)).text).toBe('committed')
})

test('a fold opens into every retransmission', async () => {
  const view = await historyOf('message-exchange', '0ms:crash:S', { exchanges: 1 }, 1800)
  const folds = ofType(view(), 'fold')
  expect(folds).toHaveLength(1)
  expect(ofType(view(), 'message').length).toBeLessThan(4)
  const opened = view({ opened: [folds[0].entity] })
  expect(ofType(opened, 'fold')).toEqual([])
  expect(ofType(opened, 'message')).toHaveLength(6)
})

test('Earlier leads to the first message, and Later back to the result', async () => {
  const view = await historyOf('two-phase-commit', '79ms:crash:P2 900ms:reboot:P2', {}, 600)
  const pressAll = (from, word) => {
    const pan = button(from, word)?.pan
    return pan === undefined ? from : pressAll(view({ pan }), word)
  }
  const labelsOf = (targets) => ofType(targets, 'message').map(({ label }) => label)
  const start = pressAll(view(), 'Earlier')
  expect(labelsOf(view())).not.toContain('UPDATE')
  expect(labelsOf(start)[0]).toBe('UPDATE')
  expect(labelsOf(pressAll(start, 'Later'))).toEqual(labelsOf(view()))
})

test('every participant’s vote is drawn, also after a crash and a restart', async () => {
  const steps =
    'C:write T a 1, C:write T b 1, C:write T c 1, C:commit T, +105:crash:C, +1900:reboot:C'
  const { views } = (await stage('two-phase-commit', 20, steps)).drawing()
  const votes = views.flatMap(({ drawn }) => drawn).filter(({ item }) => item.label === 'YES')
  expect(new Set(votes.map(({ item }) => item.node.name))).toEqual(new Set(['P1', 'P2', 'P3']))
})

test('the resends that the list counts are drawn, although the lesson’s steps hide them', async () => {
  const view = await historyOf('two-phase-commit', '79ms:crash:P2', { fanOut: 'parallel' }, 1800)
  const opened = view({ opened: ofType(view(), 'fold').map(({ entity }) => entity) })
  const commits = ofType(opened, 'message').filter(({ label }) => label === 'COMMIT')
  expect(commits).toHaveLength(3 + 5)
})

test('each participant’s vote and acknowledgement has its own label, and no count', async () => {
  const steps = 'C:write T a 1, C:write T b 1, C:write T c 1, C:commit T'
  const { views } = (await stage('two-phase-commit', 20, steps, { fanOut: 'parallel' })).drawing()
  const replies = views[0].drawn.filter(({ item }) => ['YES', 'ACK'].includes(item.label))
  expect(replies.map(({ text }) => text)).toEqual(['YES', 'YES', 'YES', 'ACK', 'ACK', 'ACK'])
})

test('a packet of a long call does not wait after it has been acknowledged', async () => {
  const parameters = { dialect: 'birrell-nelson', messageBytes: 600, requests: 1 }
  const { model } = await explainedRun(libraryDocument('three-dialects'), { parameters })
  const { all } = model.unfolded
  const next = all.find(({ label }) => label === 'NEXT')
  const [arrival] = all.find(({ at }) => at === next.request).arrivals
  expect(arrival.taken).toBeUndefined()
})

test('a long wait in a history has a band with its duration', async () => {
  const document = libraryDocument('parallel-make')
  const baseline = await explainedRun(document, {})
  const interventions = faultsIn('10.354800618s:crash:F 82.578041752s:reboot:F')
  const run = await explainedRun(document, { interventions })
  const { picture } = explain({ document, run, baseline }).steps.at(-1)
  const runs = [{ model: run.model, cursor: picture.to, step: picture }]
  const { shapes } = sceneOf(runs, undefined, { width: 930, height: 610 }).at(-1).sketch
  const durations = shapes.flatMap(({ text = '' }) => /^([\d.]+)\ss$/.exec(text)?.[1] ?? [])
  expect(durations.map((seconds) => Math.round(Number(seconds)))).toEqual([71])
})

test('a page has whole rounds, and no phase that ended before it', async () => {
  const document = libraryDocument('two-phase-commit')
  const parameters = { fanOut: 'parallel' }
  const baseline = await explainedRun(document, { parameters })
  const run = await explainedRun(document, {
    parameters,
    interventions: faultsIn('70ms:isolate:C'),
  })
  const { picture } = explain({ document, run, baseline }).steps.at(-1)
  const runs = [{ model: run.model, cursor: picture.to, step: picture }]
  const pageAt = (width) => {
    const { targets, shapes } = sceneOf(runs, undefined, { width, height: 590 }).at(-1).sketch
    const count = (name) => ofType(targets, 'message').filter(({ label }) => label === name).length
    const phases = shapes.flatMap(({ text = '' }) => /^Phase \d/.exec(text) ?? [])
    return [count('DECISION?'), count('ABORT'), ...phases].join()
  }
  // A round has three of each message, and six ABORTs follow the last round.
  for (const width of [850, 920, 1000])
    expect(['3,9,Phase 2', '0,6,Phase 2']).toContain(pageAt(width))
})

test.each([260, 340, 480, 920])(
  'at %i px, no page cuts a round, and the pages have every message',
  async (width) => {
    const document = libraryDocument('two-phase-commit')
    const parameters = { fanOut: 'parallel' }
    const baseline = await explainedRun(document, { parameters })
    const interventions = faultsIn('70ms:isolate:C')
    const run = await explainedRun(document, { parameters, interventions })
    const { picture } = explain({ document, run, baseline }).steps.at(-1)
    const model = withSubject(run.model, picture.show)
    const moment = momentOf({ model, cursor: picture.to, step: picture }, picture)
    const pageAt = (pan) => {
      const sketch = new Sketch(width, 400)
      const layout = layoutOf(moment, sketch, pan / PAN_PER_ITEM)
      drawHistoryControls(sketch, moment, layout)
      return { ...layout, targets: sketch.targets }
    }
    const walk = (page, word) => {
      const pan = button(page.targets, word)?.pan
      return pan === undefined ? [page] : [page, ...walk(pageAt(pan), word)]
    }
    const backwards = walk(pageAt(0), 'Earlier')
    const forwards = walk(backwards.at(-1), 'Later')
    const { items } = backwards[0].scroll
    expect(items.some(({ cycle }) => cycle)).toBe(width > 400)
    const dragged = [...items.keys()].map((back) => pageAt(back * PAN_PER_ITEM))
    for (const { slots } of [...backwards, ...forwards, ...dragged]) {
      const drawn = new Set(slots.map(({ source }) => source))
      const cycles = new Set([...drawn].flatMap(({ cycle }) => cycle ?? []))
      expect(items.filter((item) => cycles.has(item.cycle) && !drawn.has(item))).toEqual([])
    }
    const sent = items.filter(({ type, at }) => type === 'message' && at < moment.prefix)
    for (const pages of [backwards, forwards]) {
      const drawn = new Set(pages.flatMap(({ slots }) => slots.map(({ source }) => source)))
      expect(sent.filter((item) => !drawn.has(item)).map(({ at }) => at)).toEqual([])
    }
  },
)

test('in the middle of a round, the count is true of every sender', async () => {
  const document = libraryDocument('two-phase-commit')
  const parameters = { fanOut: 'parallel' }
  const baseline = await explainedRun(document, { parameters })
  const interventions = faultsIn('70ms:isolate:C')
  const run = await explainedRun(document, { parameters, interventions })
  const { picture } = explain({ document, run, baseline }).steps.at(-1)
  const countsAt = (ms) => {
    const runs = [{ model: run.model, cursor: { time: ms * 1e6, ordinal: -1 }, step: picture }]
    const { shapes } = sceneOf(runs, undefined, { width: 1000, height: 590 }).at(-1).sketch
    return shapes.flatMap(({ text = '' }) => (text.startsWith('×') ? text : []))
  }
  // The participants resend for the fifth time between 1,960 and 1,966 ms.
  expect([1950, 1961, 1966].map((ms) => countsAt(ms).at(-1))).toEqual(['× 4', '× 4–5', '× 5'])
})
