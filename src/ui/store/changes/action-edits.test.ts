// @slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import { run } from '../../../cli/run.ts'
import { writeText } from '../../../many-runs/text/write.ts'
import { formatIntervention } from '../../../sharing/links/interventions.ts'
import { isOpeningLine } from '../../../simulation/trace/run-inputs.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { pasteSession } from '../../../testing/page/pasted-session.ts'
import { resultsHere } from '../../experimenting/sandbox/action-results.ts'
import { FILES } from '../../teaching/share/files.ts'
import { linkOf } from '../links/link.ts'
import { editAction } from './action-edits.ts'

const SCENARIO = `set pool=4 fileServers=2 names=W1:alice,W2:bob,F1:north,F2:south fanOut=parallel dirtyKBps=80
40 ms alice group join workers P1 P2 P3
160 ms bob begin
205 ms bob echo 90 > savings
233 ms alice group send -a workers hello
233 ms bob commit
`
const LINES = ['ls', 'cat savings', 'abort', 'sleep 1 &', '^C', 'group members workers']
const FAULTS = [
  { action: 'crash', target: 'P2' },
  { action: 'isolate', target: 'south' },
]

async function sandbox(text: string) {
  const user = await userOf('whole-system')
  const { act, store, state } = user
  await act((s) => s.visit('sandbox'))
  await pasteSession(user, text)
  const actions = () => state().inputs.interventions.filter((each) => !isOpeningLine(each))
  return {
    ...user,
    actions,
    written: async () =>
      (await writeText(state().document, state().inputs, { keepsInstants: true })).text,
    results: () => actions().map((each) => resultsHere(state()).get(each).words),
    edit: (action, change?) =>
      act(() => editAction(store, action, change && { ...action, ...change })),
  }
}

test('a fault that comes to strike another multicast is said to strike only its own copy', async () => {
  const { edit, actions, state } = await sandbox(`set pool=4
100 ms W1 group join g P1 P2 P4
1 s lose W1.group#2/send3/SEND.1@P2
1 s W1 group send -a g hello
2 s W1 group send -a g bye`)
  await edit(actions().find(({ text }) => text?.endsWith('hello')))
  expect(state().notice.sentence).toContain(
    'now strikes SEND bye to P2 instead of SEND hello to P2.',
  )
})

test('an edit keeps the view and the instant, and forgets the selection', async () => {
  const { act, store, state, edit, actions, results } = await sandbox(SCENARIO)
  const view = { tab: 'wire', timeRange: { from: 2e8, to: 3e8 } }
  await act((s) => s.seek({ time: 220e6, ordinal: -1 }))
  store.setState({ ...view, selection: { entity: 'bob', record: 0 } })
  await edit(actions()[4], { text: 'abort' })
  expect(state()).toMatchObject({ ...view, selection: null, cursor: { time: 220e6 } })
  expect(results()[4]).toBe('to come')
  await act((s) => s.toEnd())
  // This is where choosing the row leads, and the edit leads back to the end.
  await act((s) => s.seek({ time: 233e6, ordinal: -1 }))
  await edit(actions()[4], { time: 400e6 })
  expect(results()[4]).toBe('aborted')
})

test('after any edits and Undo, the list, its text, the link and the saved file give the same run', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'actions-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  // The first half of a fingerprint stands for the inputs, which a file holds in another form.
  const eventsOf = ({ fingerprint }) => fingerprint.slice(-fingerprint.length / 2)
  const step = fc.record({
    kind: fc.constantFrom('reword', 'retime', 'join', 'remove', 'fault', 'type', 'seed', 'undo'),
    place: fc.nat(20),
    time: fc.integer({ min: 0, max: 900e6 }),
    text: fc.constantFrom(...LINES),
  })
  const property = fc.property(fc.array(step, { minLength: 8, maxLength: 10 }), async (steps) => {
    const user = await sandbox(SCENARIO)
    const { act, state, actions, edit, written } = user
    const earlier: string[] = []
    for (const { kind, place, time, text } of steps) {
      const [before, inputs] = [await written(), state().inputs.interventions]
      const [above, action] = [-1, 0].map((by) => actions()[(place % actions().length) + by])
      if (kind === 'undo' && earlier.length > 0) {
        await act((s) => s.undo())
        expect(await written()).toBe(earlier.pop())
        continue
      }
      if (kind === 'reword' && action?.text) await edit(action, { text })
      if (kind === 'retime' && action) await edit(action, { time })
      if (kind === 'join' && above) await edit(action, { time: above.time })
      if (kind === 'remove' && action) await edit(action)
      if (kind === 'type') await act((s) => s.typeLine('bob', text))
      if (kind === 'seed') await act((s) => s.change({ seed: time, interventions: [...inputs] }))
      if (kind === 'fault')
        await act((s) => s.intervene({ time, ...FAULTS[place % FAULTS.length] }))
      if (state().inputs.interventions !== inputs) earlier.push(before)
    }
    const { summary, inputs } = state().run
    const [link, path] = [linkOf(state()), join(folder, 'scenario.json')]
    writeFileSync(path, await (await FILES.json(state())).text())
    const pasted = (await sandbox(await written())).state().run
    const student = pageUser()
    await student.follow(link)
    const printed = [await run(['--file', path, '--json']), await run(['--link', link, '--json'])]
    const others = [pasted.summary, student.state().run.summary]
    expect(pasted.inputs.interventions.map(formatIntervention)).toEqual(
      inputs.interventions.map(formatIntervention),
    )
    expect([...others, ...printed.map(({ text }) => JSON.parse(text))].map(eventsOf)).toEqual(
      Array(4).fill(eventsOf(summary)),
    )
  })
  await fc.assert(property, { numRuns: 3, endOnFailure: true })
}, 120_000)
