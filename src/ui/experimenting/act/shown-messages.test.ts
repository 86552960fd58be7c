import { expect, test } from 'vitest'
import { faultMenu } from '../../../analysis/faults/fault-menu.ts'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { namedInputs, runOfStep } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { stepOfPicture } from '../../drawing/picture/composition.ts'
import { sentAt } from './picked-entity.ts'
import { shownMessages } from './shown-messages.ts'

test.each(['rpc-stubs', 'snapshots'])(
  '%s: the first and the last message of a step can be dropped, although they have arrived',
  async (id) => {
    const document = libraryDocument(id)
    let dropped = 0
    for (const step of document.story.filter(({ when }) => !when).slice(1, 4)) {
      const named = runOfStep(document, step)
      const { model, inputs } = await explainedRun(
        document,
        named ? namedInputs(document, named) : {},
      )
      const { trace, setup } = model
      const [cursor] = stepCursors(trace, [step])
      const picture = stepOfPicture(document, step, model, cursor)
      const messages = shownMessages({ model, cursor, step: picture })
      for (const { entity, label, record } of messages.filter(
        (_, i) => i % (messages.length - 1 || 1) === 0,
      )) {
        const sent = sentAt(trace, trace.find(entity))
        const place = { trace, setup, prefix: trace.prefix(sent), time: sent.time }
        const [{ intervention, vain }] = faultMenu(place, entity).choices
        if (vain === 'it is already lost in this run') continue
        expect(vain, label).toBeNull()
        const interventions = [...inputs.interventions, intervention].sort(
          (a, b) => a.time - b.time,
        )
        const changed = (await explainedRun(document, { ...inputs, interventions })).model
        const same = changed.unfolded.all.filter(
          (item) =>
            item.type === 'message' &&
            changed.trace.time(item.at) === trace.time(record) &&
            changed.trace.nameOf(item.entity) === entity,
        )
        expect(
          same.some(({ arrivals }) => arrivals.every(({ lost }) => lost)),
          `${label} ${entity} ${intervention.target}`,
        ).toBe(true)
        dropped++
      }
    }
    expect(dropped).toBeGreaterThan(1)
  },
)
