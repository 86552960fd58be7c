// @slow
// Questions that a user stages with operations of their own.
import { expect, test } from 'vitest'
import { faultMenu } from '../../../analysis/faults/fault-menu.ts'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { LIMITS } from '../../../scenario/document/limits.ts'
import { linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { menuPlaceOf } from '../../experimenting/act/faults.tsx'
import { shownMessages } from '../../experimenting/act/shown-messages.ts'
import { eventsSoFar } from '../../experimenting/sandbox/latest-events.tsx'
import { rowsOfSteps, stepOnScreen } from '../../teaching/lecture/new-steps.ts'
import { linkOf } from '../links/link.ts'
import { pictureRuns } from '../pictures/step-focus.ts'

const inSandbox = (lesson) => userOf(lesson, { entersSandbox: true })
const call = (ms, target, text) => ({ time: ms * 1e6, action: 'call', target, text })

async function recipientOf(link) {
  const recipient = pageUser()
  await recipient.follow(link)
  return recipient
}

test('a crashed process is offered only its restart, and the highest of the others wins', async () => {
  const user = await recipientOf(signLink('p.leader-election@2~byHand=on~processes=8!t=0'))
  await user.fault('crash', 'P8')
  expect(user.menu('P8')).toEqual(['Restart it'])
  await user.ask('P5', 'Hold an election')
  await user.act((s) => s.toEnd())
  const events = eventsSoFar(user.state()).map(({ sentence }) => withoutMarks(sentence))
  expect(events.join()).toContain('P7 wins the election')
  expect(events.join()).toContain('no higher process has answered')
})

test('a read returns the value of a late copy of an earlier write', async () => {
  const user = await recipientOf(signLink('p.lost-reply@2~byHand=on~duplicateTable=off!t=0'))
  await user.act((s) => s.intervene(call(5, 'A', 'set 10')))
  const [run] = pictureRuns(user.state())
  const { entity } = shownMessages(run).find(({ label }) => label.startsWith('SET'))
  const { choices } = faultMenu(menuPlaceOf(user.state().run, user.state().cursor, entity), entity)
  const { intervention } = choices.find((each) => each.intervention.action === 'delay')
  await user.act((s) => s.intervene({ ...intervention, amount: 300_000 }))
  await user.act((s) => s.intervene(call(200, 'A', 'set 20')))
  await user.act((s) => s.toEnd())
  await user.ask('A', 'Read the balance')
  await user.act((s) => s.toEnd())
  expect(user.rows().at(-1)).toBe('A: Read the balance: 10')
})

test('a link holds 200 entries, refuses another, and Undo takes back one', async () => {
  const sender = await inSandbox('lamport-clocks')
  const interventions = Array.from({ length: LIMITS.actions - 1 }, (_, ms) =>
    call(ms, 'P1', 'local'),
  )
  await sender.act((s) => s.change({ interventions }))
  await sender.ask('P2', 'Do local work')
  await sender.ask('P3', 'Do local work')
  expect(sender.state().notice.sentence).toContain('A link holds 200 operations and faults')
  const link = linkOf(sender.state())
  expect(link).toContain('call:P2:local')
  const { column, act } = await recipientOf(link)
  expect(column()).toContain('All 200 actions')
  await act((s) => s.undo())
  expect(column()).toContain('All 199 actions')
})

test('an own step keeps a run by hand', async () => {
  const { state, ask } = await inSandbox('paxos')
  await ask('P2', 'Propose a value', { value: 'tea' })
  const step = { ...stepOnScreen(state()), text: 'A majority has accepted.' }
  const [{ part }] = await rowsOfSteps(state(), [step])
  const student = await recipientOf(linkOfPart(part))
  expect(student.column()).toContain('A majority has accepted.')
  expect(student.picture()).toContain('decided “tea”')
})

test('a Chord ring is kept by its link, and shows the route of a lookup', async () => {
  const sender = await inSandbox('consistent-hashing')
  await sender.act((s) => s.setParameter('ring', '1,8,14'))
  const { state, ask, column, picture } = await recipientOf(linkOf(sender.state()))
  expect(state().inputs.parameters.ring).toBe('1,8,14')
  await ask('N8', 'Look up a key')
  expect(column()).toContain('N8: Look up a key (54)\nN1, by N8 → N14')
  expect(picture()).toContain('N8 looks up K54')
  expect(picture()).toContain('Finger tables')
})

test('a parameter that is changed after an operation applies to it', async () => {
  const { act, ask, column } = await inSandbox('lamport-clocks')
  await ask('P1', 'Do local work')
  expect(column()).toContain('Parameters')
  await act((s) => s.setParameter('start', '41'))
  expect(column()).toContain('timestamp 42')
})

test('at a desk, Back and Next stay in the Sandbox, and move through its results', async () => {
  const { state, act, rows } = await inSandbox('lamport-clocks')
  for (const each of [call(1, 'P1', 'send P2'), call(10, 'P2', 'send P3')])
    await act((s) => s.intervene(each))
  const results = rows()
  expect(results).toHaveLength(2)
  await act((s) => s.play(false))
  for (const [direction, expected] of [
    [1, results],
    [-1, []],
    [1, results],
  ]) {
    for (let press = 0; press < 8; press++) await act((s) => s.storyStep(direction))
    expect([state().mode.kind, state().notice, rows()]).toEqual(['operations', null, expected])
    expect(state().inputs.interventions).toHaveLength(2)
  }
})

test('in Quorum replication, each client makes its own writes, also after a reload', async () => {
  const link = linkOf((await inSandbox('price-of-consistency')).state())
  expect(link).toContain('writers=each')
  const { state, column } = await recipientOf(link)
  expect(state().mode.kind).toBe('operations')
  expect(column()).toContain('A writes x1')
})
