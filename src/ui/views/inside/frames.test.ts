// The ways into a frame, and the signals of others within it.
import { expect, test } from 'vitest'
import { levelNamed } from '../../../analysis/inside/levels.ts'
import { levelOfPacket } from '../../../analysis/inside/packet-level.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { drawnLevel } from '../../../testing/library/frame-levels.ts'
import { userOf } from '../../../testing/page/page-user.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { lookInside } from '../../store/inside/entering.ts'
import { Inspector } from '../inspector/inspector.tsx'

test.each(['ethernet-collision', 'reply-implosion'])(
  'in %s, the Details of a frame and of a collision offer to look inside',
  async (id) => {
    const { state, act, text } = await userOf(id)
    await act((s) => s.toEnd())
    const model = lessonModelOf(state().run)
    const [{ entity: attempt }] = recordsOf(model.trace, ['collision'])
    const [collision, frame] = [attempt, model.trace.parentOf(attempt)].map((each) =>
      model.trace.nameOf(each),
    )
    expect(levelOfPacket(model, { entity: collision }).name).toBe(`frame:${frame}`)
    for (const entity of [collision, frame, model.setup.hosts[0].name]) {
      await act((s) => s.select({ entity }))
      expect(text(Inspector).includes('Look inside'), entity).toBe(entity.includes('/'))
    }
  },
)

test('a frame shows the signals of others, also where its axis folds a wait', async () => {
  const model = lessonModelOf((await userOf('reply-implosion')).state().run)
  const { name, from, to, waits } = levelNamed(model, 'frame:A.client/send1/REPLY.7')
  const begun = recordsOf(model.trace, ['transmitOpen']).filter(
    ({ time }) => from <= time && time <= to,
  )
  expect(begun.some(({ time }) => waits.some((wait) => wait.from < time && time < wait.to))).toBe(
    true,
  )
  const description = wordsOfSketch(drawnLevel(model, name, to).panels[0].sketch)
  expect(Number(/(\d+) signals/.exec(description)[1])).toBeGreaterThanOrEqual(begun.length)
})

test('once a message is seen to be lost, its level links to the lesson on that', async () => {
  const { store, state, act, column } = await userOf('where-the-millisecond-goes')
  await act((s) => s.intervene({ time: 0, action: 'lose', target: 'A.client/send1/SEND.1' }))
  await act(() => lookInside(store, 'message:A.client/send1'))
  expect(column()).toContain('RPC failure semantics')
  await act((s) => s.toStart())
  expect(state().inside).not.toBeNull()
  expect(column()).not.toContain('RPC failure semantics')
})
