// @slow
import { describe, expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { panelsOf } from '../../testing/library/lesson-pages.ts'
import { trial } from '../../testing/runs/trial.ts'
import { stepOfPicture } from '../../ui/drawing/picture/composition.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { plainWords } from '../../ui/drawing/picture/words/words.ts'
import { withChart } from '../../ui/views/timeline/still-chart.ts'
import { sandboxModel } from '../sandbox/drawn-model.ts'

/** A run in which the sender of the first message with this label crashes a nanosecond after sending it. */
async function afterCrash(id, label) {
  const document = libraryDocument(id)
  const usual = await loadLessonModel(trial(document))
  const { at, node } = usual.unfolded.all.find((each) => each.label.startsWith(label))
  const time = usual.trace.time(at) + 1
  const interventions = [{ time, action: 'crash', target: node.name }]
  const model = await loadLessonModel(trial(document, { interventions }))
  const find = ({ unfolded }) => unfolded.all.find((each) => each.at === at && each.arrivals[0])
  return { model, time, item: find(model), inSandbox: find(sandboxModel(model)) }
}

describe.for([
  ['a request on its way into the interface', 'half-done-work', 'BEGIN', 'F'],
  ['a reply on its way into the interface', 'chorus-ports', 'HERE', 'C'],
  ['a request that is being transmitted', 'message-exchange', 'REQUEST', 'S'],
  ['a broadcast', 'lost-reply', 'LOOKUP', 'S'],
  ['a multicast', 'first-reply', 'UPDATE', 'S1, S2, S3, S4, S5'],
])('%s, when its sender crashes,', ([, id, label, receivers]) => {
  test('is lost at that instant, for each machine that it was meant for', async () => {
    const { model, time, item, inSandbox } = await afterCrash(id, label)
    expect(item.arrivals.map(({ to }) => to.name).join(', ')).toBe(receivers)
    for (const { at, lost } of item.arrivals)
      expect([at !== NONE && model.trace.time(at), lost]).toEqual([time, 'lost'])
    expect(inSandbox.arrivals).toEqual(item.arrivals)
  })

  test('is lost on the stage, or among the cards', async () => {
    const { model, time } = await afterCrash(id, label)
    // The cards show a loss only at its instant.
    const cursor = { time, ordinal: -1 }
    const picture = {
      from: { ms: (time - 1000) / 1e6 },
      at: { ms: cursor.time / 1e6 },
      figures: ['topology'],
    }
    const step = stepOfPicture(libraryDocument(id), picture, model, cursor)
    const words = plainWords(panelsOf({ runs: [{ model, cursor, step }] }))
    expect(words).toMatch(new RegExp(`${label}[^.]*\\blost`))
    expect(words).not.toContain('is on its way')
  })

  test.for(['diagram', 'timeline'])('ends beside its sender in the %s', async (tab) => {
    const { model, time, item } = await afterCrash(id, label)
    const cursor = { time: time + 1000, ordinal: -1 }
    const picture = {
      from: { ms: (time - 1000) / 1e6 },
      at: { ms: cursor.time / 1e6 },
      figures: ['sequence'],
    }
    const step = stepOfPicture(libraryDocument(id), picture, model, cursor)
    const panels = panelsOf({ runs: [withChart({ model, cursor, step }, tab)] })
    const words = plainWords(panels)
    expect(words).toContain(`${item.label} from ${item.node.name} does not reach`)
    expect(words).not.toContain('is on its way')
    const { targets, rows } = panels.at(-1).sketch
    const { path } = targets.find(({ record, path }) => record === item.at && path)
    const heights = path.match(/-?[\d.]+(?=$|[ML])/g).map(Number)
    const lanes = rows.filter(({ machine }) => machine)
    const sender = lanes.find(({ machine }) => machine === item.node.name)
    const gap = Math.min(
      ...lanes.filter((each) => each !== sender).map(({ y }) => Math.abs(y - sender.y)),
    )
    expect(Math.max(...heights) - Math.min(...heights)).toBeLessThanOrEqual(0.6 * gap)
  })
})

test('a message that has left its machine arrives, although its sender then crashes', async () => {
  const document = libraryDocument('half-done-work')
  const usual = await loadLessonModel(trial(document))
  const { at, end, node } = usual.unfolded.all.find(({ label }) => label === 'BEGIN')
  const interventions = [{ time: usual.trace.time(end) - 1, action: 'crash', target: node.name }]
  const { unfolded } = await loadLessonModel(trial(document, { interventions }))
  expect(unfolded.all.find((each) => each.at === at).arrivals).toMatchObject([{ lost: undefined }])
})
