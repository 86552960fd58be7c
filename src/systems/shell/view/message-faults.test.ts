// @slow
// A fault on a message of a typed session stays on that message, and can be written, saved and released.
import { expect, test } from 'vitest'
import { faultMenuOf } from '../../../analysis/faults/fault-menu.ts'
import { writeText } from '../../../many-runs/text/write.ts'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { targetProblem } from '../../../scenario/document/validate/fault-targets.ts'
import { withSession } from '../../../scenario/document/with-session.ts'
import { formatIntervention } from '../../../sharing/links/interventions.ts'
import { isHeldAt, releasedAt } from '../../../simulation/trace/calls.ts'
import { isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import { userOf } from '../../../testing/page/page-user.ts'
import { pasteSession } from '../../../testing/page/pasted-session.ts'
import { drawn } from '../../../testing/page/session-chart.ts'
import { lessonModelOf } from '../../../ui/drawing/picture/load-model.ts'
import { HeldMessages } from '../../../ui/experimenting/sandbox/pending-actions.tsx'
import { editAction } from '../../../ui/store/changes/action-edits.ts'

async function sandbox(text: string) {
  const user = await userOf('whole-system')
  const { act, state } = user
  await act((s) => s.visit('sandbox'))
  await pasteSession(user, text)
  const model = () => lessonModelOf(state().run)
  /** Each message that is lost, with the line that has sent it. */
  function losses() {
    const { unfolded, topics, work } = model()
    const lines = work().operations.map(({ label }) => label)
    return unfolded.all
      .filter(({ arrivals }) => arrivals.some(({ lost }) => lost))
      .map(({ at, label }) => {
        const command = Number(topics.get(at)[0].replace('command ', ''))
        // The first command is the empty line that opens the session.
        return `${label} of ${lines[command - 2]}`
      })
  }
  const actions = () => state().inputs.interventions.filter((each) => !isOpeningLine(each))
  return { ...user, model, losses, actions }
}

const LOST_COMMIT = `set fanOut=parallel
2 s W1 echo two > b
2088ms:lose:W1.coordinator-call4/send1/SEND.1`
const LOSSES = ['COMMIT of “echo two > b”']

test('a fault stays on its message when an earlier line is typed, and one Undo takes both back', async () => {
  const { act, losses, state, actions } = await sandbox(LOST_COMMIT)
  const before = state().inputs.interventions
  expect(losses()).toEqual(LOSSES)
  await act((s) => s.seek({ time: 0, ordinal: -1 }))
  await act((s) => s.typeLine('W1', 'echo one > a'))
  expect([losses(), actions().length, state().notice]).toEqual([LOSSES, 3, null])
  await act((s) => s.undo())
  expect(state().inputs.interventions).toEqual(before)
})

test('it also stays when lines are removed or moved, and after an earlier fault', async () => {
  const { act, losses, store, actions, fault } = await sandbox(LOST_COMMIT)
  await act((s) => s.seek({ time: 1e9, ordinal: -1 }))
  await act((s) => s.typeLine('W1', 'echo two > b'))
  await act((s) => s.seek({ time: 1.5e9, ordinal: -1 }))
  await act((s) => s.typeLine('W1', 'echo three > c'))
  expect(losses()).toEqual(LOSSES)
  expect(actions().at(-1).action).toBe('lose')
  await act(() => editAction(store, actions()[0]))
  expect(losses()).toEqual(LOSSES)
  await act(() => editAction(store, actions()[1], { ...actions()[1], time: 3e9 }))
  expect(losses()).toEqual(LOSSES)
  await act((s) => s.seek({ time: 1e9, ordinal: -1 }))
  await fault('slow', 'W1', { amount: 150 })
  expect(losses()).toEqual(LOSSES)
})

test('every fault that a menu offers can be written as text, and saved in a file', async () => {
  const { state, model } = await sandbox(`set pool=2 names=W2:bob
100 ms W1 group join g P1 bob
400 ms bob group send -a g hello
800 ms W1 echo a | sort > b
1500 ms W1 primes 20000 @ P1 &
1800 ms W1 migrate %1 P2`)
  const { document, inputs } = state()
  const { trace, setup, traffic } = model()
  const places = [
    ...traffic.all.map(({ entity, at }) => [entity, at]),
    ...['F1', 'F1/disk', 'bob', 'cable'].map((name) => [trace.find(name), trace.firstAt(9e8)]),
  ]
  const faults = places
    .flatMap(([entity, at]) => {
      const menu = faultMenuOf({ trace, setup, prefix: at, time: trace.time(at) }, entity)
      return [...(menu?.choices ?? []), ...(menu?.atOneReceiver ?? [])]
    })
    .map(({ intervention }) => intervention)
  const targets = faults.map(({ target }) => target).join()
  for (const part of ['bob.group', 'W1.stage', 'P1.mover', 'F1/disk', '@P1'])
    expect(targets).toContain(part)
  const saved = withSession(document, inputs)
  expect(faults.flatMap((each) => targetProblem(saved, each) ?? [])).toEqual([])
  const faulty = {
    ...inputs,
    interventions: [inputs.interventions[0], ...faults.filter((_, i) => i % 8 === 0)],
  }
  const written = await writeText(document, faulty, { keepsInstants: true })
  expect(written.problems).toBeUndefined()
  const namesOf = ({ interventions }) => interventions.map(formatIntervention).toSorted()
  expect(namesOf(written.resolved.main.inputs)).toEqual(namesOf(faulty))
  const interventions = [...inputs.interventions, ...faults.filter((_, i) => i % 40 === 0)]
  const file = JSON.stringify(withSession(document, { ...inputs, interventions }))
  expect(loadDocument(file, { hosts: HOST_LIMITS.file })).toMatchObject({ ok: true })
  expect(targetProblem(document, { action: 'lose', target: 'Q1.group/send1/SEND.1' })).toContain(
    'there is no machine "Q1"',
  )
})

test('a multicast that is held for one receiver keeps its arrow, and can be released', async () => {
  const { act, column, text, model, actions, state } = await sandbox(`set pool=2
32 ms W1 group join g P1 P2
400 ms W1 group send -a g hello
400 ms hold W1.group#2/send3/SEND.1@P2`)
  const rays = () =>
    drawn(model(), 2000)
      .arrows.find(({ label }) => label === 'SEND hello')
      .path.match(/M/g).length
  expect([rays(), column()]).toEqual([2, expect.stringContaining('Release SEND hello to P2')])
  const held = actions().find((each) => isHeldAt(each, state().cursor.time))
  await act((s) => s.intervene(releasedAt(held, s.cursor.time), held))
  expect([rays(), text(HeldMessages)]).toEqual([2, ''])
})
