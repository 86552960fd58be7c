// @slow
// On a phone, neither Next, a frame nor an action in a Sandbox searches for the picture's height.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { keptSize, searchSize } from '../../drawing/picture/kept-size.ts'
import { atStepEnd, legibleSize } from '../../drawing/picture/legible-height.ts'
import { ask } from '../../experimenting/act/asking.ts'
import { isAtTakeaway } from '../modes/mode.ts'
import { playLesson } from '../playback/lesson-playback.ts'
import { isTimed } from './chart.ts'
import { prepareNextPage } from './next-picture.ts'
import { pictureRuns } from './step-focus.ts'
import { tabHere } from './tab.ts'

/** No other test has this box, so no size is known for it at first. */
const BOX = { width: 391, height: 329, shrinks: true }

const searches = (state) =>
  !isTimed(tabHere(state)) && !searchSize(pictureRuns(state), BOX).next().done

test.each(['lost-reply', 'two-phase-commit', 'whole-system', 'lamport-clocks'])(
  'each page of %s is prepared for all its frames',
  async (id) => {
    const { store, state, act, open } = testPage(libraryDocument, { plays: false })
    await open(libraryDocument(id))
    expect(searches(state())).toBe(true)
    let frames = 0
    for (let page = 2; !isAtTakeaway(state()); page++) {
      for await (const _ of prepareNextPage(state(), BOX));
      await act((s) => s.storyStep(1))
      const searched = [searches(state())]
      for (; state().playing; frames++) {
        playLesson(store, 1)
        searched.push(searches(state()))
      }
      expect.soft(searched, `page ${page}`).not.toContain(true)
    }
    expect(frames).toBeGreaterThan(20)
  },
  120_000,
)

test.each(['raft-log', 'two-phase-commit'])(
  'the Sandbox of %s keeps its height',
  async (id) => {
    const { store, state, act, open } = testPage()
    await open(libraryDocument(id))
    await act((s) => s.visit('sandbox'))
    keptSize(pictureRuns(state()), BOX)
    const [machine, [offer]] = Object.entries(state().run.setup.offers)[0]
    const values = offer.args.map(({ usual }) => usual)
    await act(() => ask(store, machine, offer, values))
    const size = keptSize(pictureRuns(state()), BOX)
    await act(() => ask(store, machine, offer, values))
    await act((s) =>
      s.intervene({ time: Math.round(s.cursor.time), action: 'crash', target: machine }),
    )
    expect(state().run.inputs.interventions).toHaveLength(3)
    // The machines above the Timeline have the same height.
    expect(searchSize(pictureRuns(state()), BOX).next().done).toBe(true)
    expect(legibleSize(atStepEnd(pictureRuns(state())), BOX)).toMatchObject(size)
  },
  120_000,
)
