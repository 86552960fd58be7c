// A label on the Timeline stands on the bar and at the row that it is about.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { signLink } from '../../share/signed.ts'
import { pageUser } from '../../testing/page/page-user.ts'
import { withCauses } from '../store/pictures/experiment-focus.ts'
import { pictureRuns } from '../store/pictures/step-focus.ts'
import { type TimelinePanel, timelineScenes } from './scene.ts'

const LAPTOP = { width: 1118, height: 370 }

async function panelOf(lesson: string, link: string): Promise<TimelinePanel> {
  const { follow, state } = pageUser({ plays: false })
  await follow(signLink(`p.${lesson}@${libraryDocument(lesson).revision}${link}!tab=timeline`))
  const runs = withCauses(state(), pictureRuns(state()))
  return timelineScenes()(runs, LAPTOP, { tab: 'timeline', timeRange: null, unfolded: [] })
    .panels[0]
}

const barsOf = ({ rows }: TimelinePanel, row: string): string[] =>
  rows
    .find(({ name }) => name === row)
    .stack.spans.map(([span, , track]) => track.lookOf(span, span.end).label)

test('a write is named after the mark that asks for it, and not after one that ends the write before', async () => {
  const journal = await panelOf(
    'half-done-work',
    '~failAtMs=0~recovery=replay!do=150.231326ms:lose:C.client/send6/SEND.1!t=296354164!step=buffered!experiment=3',
  )
  expect(barsOf(journal, 'F').filter((label) => label.includes('disk'))).toEqual(
    Array(4).fill(expect.stringMatching(/^disk write/)),
  )
  const votes = await panelOf('two-phase-commit', '!page=participant-failure')
  expect(barsOf(votes, 'P2')).toContain('log PREPARED')
})

test('among close rows, no mark is labelled below its own', async () => {
  const { rows, sketch } = await panelOf(
    'coordinator-in-doubt',
    '~crashPoint=after-one-decision~fanOut=parallel~participant=impatient!do=1.096266263s:isolate:P2!t=5870048400!step=timeout!experiment=3',
  )
  const owners = sketch.shapes
    .filter((shape) => shape.type === 'text')
    .filter(({ text }) => text.startsWith('unilateral abort'))
    .map(({ at }) => rows.find(({ y }) => y >= at[1] - 1).name)
  expect(owners.sort()).toEqual(['P2', 'P3'])
})

test('each participant’s forced write is drawn, however long the range is', async () => {
  const panel = await panelOf(
    'two-phase-commit',
    '~fanOut=parallel!do=76.924059ms:crash:C!do=78.5ms:crash:P3!do=1.1s:reboot:P3!t=1735098280!step=participant-failure!experiment=3',
  )
  for (const row of ['P1', 'P2', 'P3']) expect(barsOf(panel, row), row).toContain('log PREPARED')
})
