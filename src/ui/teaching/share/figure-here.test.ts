// @slow
// The page, its slides and the command line have one figure.
import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { EXAMPLES } from '../../../scenario/examples/examples.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { WITHOUT_NOTES } from '../../../sharing/links/students-steps.ts'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { command } from '../../../testing/runs/command.ts'
import { figureSvg } from './figure/figure-svg.tsx'
import { figureHere } from './figure-here.ts'
import { hasFigure } from './figure-row.tsx'
import { linkToReplay } from './share-dialog.tsx'
import { studentsLesson } from './students-lesson.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

async function opened(text) {
  const tab = scenarioTab()
  await tab.write(text)
  return tab.state()
}

const wordsOf = ({ panels }) =>
  panels.flatMap(({ sketch }) => sketch.shapes.flatMap(({ text }) => text ?? [])).join(' ')

test.each(['lost-reply', 'missed-multicast'])(
  'the page saves the figure that draw makes of the text and of the link of %s',
  async (name) => {
    const state = await opened(EXAMPLES[name])
    expect(hasFigure(state)).toBe(true)
    const { cursor, ownScenario } = state
    const figure = await figureHere(state, { cursor, hasMachines: false, title: ownScenario.title })
    const drawn = { status: 0, out: `${renderToStaticMarkup(figureSvg(figure))}\n`, err: '' }
    expect(await command('draw', '--file', `src/scenario/examples/${name}.txt`)).toEqual(drawn)
    expect(await command('draw', '--link', linkToReplay(state))).toEqual(drawn)
  },
)

test('each slide has both runs, as far as its action leads', async () => {
  const state = await opened(
    'system lost-reply\nset duplicateTable=off\ncompare duplicateTable=kept\nA add 5\ndrop REPLY\nA get',
  )
  const { lessons, figureAt } = await studentsLesson(state, WITHOUT_NOTES)
  const { steps } = decodeLink(lessons[0].link.join('')).state.annotation
  const figures = await Promise.all(steps.map(({ time }) => figureAt(time)))
  const counts = (pattern) => figures.map((each) => wordsOf(each).match(pattern)?.length ?? 0)
  expect(counts(/\btimeout\b/g)).toEqual([0, 2, 2])
  // The outcome of the second run names it too.
  expect(counts(/\bGET\b/g)).toEqual([0, 0, 3])
  expect(steps[2].text).toContain('Run 1: **110**; Run 2: **105**.')
})
