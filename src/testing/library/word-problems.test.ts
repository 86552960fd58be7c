// The lessons' test of the words rejects a picture whose sentences have gone, although its labels are still listed.
import { expect, test } from 'vitest'
import { plainWords } from '../../ui/drawing/picture/words/words.ts'
import { withChart } from '../../ui/views/timeline/still-chart.ts'
import { panelsOf, slideOf } from './lesson-pages.ts'
import { wordProblems } from './word-problems.ts'

async function panelWith(type, tab) {
  const runs = (await slideOf('lost-reply', 'executed')).runs.map((run) => withChart(run, tab))
  const panel = panelsOf({ runs }).find(({ sketch }) =>
    sketch.drawn.some((each) => each.type === type),
  )
  expect(wordProblems(panel, runs)).toEqual([])
  /** The same picture, whose words are made from other notes of what it has drawn. */
  const noting = (change) => {
    const { sketch } = panel
    const drawn = sketch.drawn.flatMap((each) => (each.type === type ? change(each) : each))
    const changed = new Proxy(sketch, { get: (_, key) => (key === 'drawn' ? drawn : sketch[key]) })
    return { ...panel, sketch: changed }
  }
  return { runs, noting }
}

test('a label that is only listed at the end is rejected', async () => {
  const { runs, noting } = await panelWith('diagram', 'diagram')
  const panel = noting((diagram) => ({
    ...diagram,
    slots: diagram.slots.filter(({ item }) => item.type === 'message'),
  }))
  expect(plainWords([panel])).toMatch(/Also written: .*execute/)
  expect(wordProblems(panel, runs).join()).toMatch(/“execute[^”]*” is in no sentence/)
})

test.for([
  ['diagram', (diagram) => ({ ...diagram, slots: [] })],
  ['timeline', (timeline) => ({ ...timeline, whole: { drawn: [] } })],
])('a message of the %s that no line tells is rejected', async ([type, change]) => {
  const { runs, noting } = await panelWith(type, type)
  expect(wordProblems(noting(change), runs).join()).toMatch(/“A sends ADD[^”]* to S” is not told/)
})
