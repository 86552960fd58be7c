// @slow
// Links of 1.4.0 and 1.5.0 to the whole system's charts, with the times and frames that those releases showed.
import { expect, test } from 'vitest'
import { signLink } from '../../sharing/links/signed.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'
import { LessonBar } from '../../ui/views/transport/lesson-bar.tsx'
import { pageUser } from '../page/page-user.ts'
import { wordsOfSketch } from '../pictures/sketch-words.ts'

const BUILD = 'p.whole-system@2~fanOut=parallel!do=0ns:type:W1:make'
const FINISHED = `${BUILD}!t=3409821253!step=make`
const T4 = 'topic=transaction$204'
const WIRE_OF_T4 = `#s=1${FINISHED}!tab=wire!figure=activity!${T4}!print=7138.be90.7qcj3v`
const WIRE_OF_CAT = `#s=1${BUILD}!do=4.87s:crash:F1:W2!do=4.87s:type:W1:echo$20hi$20$3e$20a!do=7.033s:type:W2:cat$20a!t=7136004469!step=make!exact=yes!tab=wire!figure=replicas!print=7138.791d.0u9e5v`

async function opened(link) {
  const user = pageUser({ plays: false })
  await user.follow(link)
  const { tab, timeRange, unfolded } = user.state()
  const settings = { tab, timeRange, unfolded }
  const size = { width: 950, height: 340 }
  const { range, panels } = timelineScenes()(pictureRuns(user.state()), size, settings)
  const { targets } = panels[0].sketch
  const description = wordsOfSketch(panels[0].sketch)
  const labels = targets.map(({ label }) => label)
  return { from: range.from / 1e9, to: range.to / 1e9, labels, description }
}

test('the Wire of a selected transaction shows all its frames, although the instant is later', async () => {
  const { from, to, labels } = await opened(WIRE_OF_T4)
  expect([from, to]).toEqual([expect.closeTo(2.14, 2), expect.closeTo(2.2, 2)])
  expect(labels).toEqual(expect.arrayContaining(['WRITE parse.o', 'PREPARE', 'YES', 'ACK']))
})

test('the Wire of a finished command shows all its frames, and their collision', async () => {
  const { labels, description } = await opened(WIRE_OF_CAT)
  expect(labels).toEqual(expect.arrayContaining(['LOCATE', 'HERE', 'READ a', 'v1']))
  expect(description).toMatch(/^9 signals and 1 collision point in view\./)
})

test('the Wire of a whole build has too many frames to draw, and shows the last', async () => {
  const { labels, description } = await opened(signLink(`${FINISHED}!exact=yes!tab=wire`))
  expect(labels).toContain('ACK')
  expect(description).toMatch(/^3 signals/)
})

test('before a selected transaction begins, the Wire has none of the frames of that instant', async () => {
  const { from, labels } = await opened(signLink(`${BUILD}!t=1500000000!step=make!tab=wire!${T4}`))
  expect([from, labels]).toEqual([expect.closeTo(2.14, 2), []])
})

test.each(['tab=wire', 'tab=timeline', 'figure=sequence', 'figure=activity', 'figure=replicas'])(
  'with %s, the clock does not count from a transaction that is long over',
  async (chart) => {
    const user = pageUser({ plays: false })
    await user.follow(signLink(`${FINISHED}!${chart}!${T4}`))
    expect(user.text(LessonBar)).toMatch(/(?<!\+)3\.41 s/)
  },
)
