// @slow
// The side column of a typed session, as its components render it.
import { beforeAll, expect, test } from 'vitest'
import { typedCommandsOf } from '../../../analysis/sandbox/typed-commands.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { Terminal } from '../../../systems/shell/view/terminal.tsx'
import { pageUser, textOf } from '../../../testing/page/page-user.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { SuggestionList } from '../../lesson/story/suggestions.tsx'
import { lookInside } from '../../store/inside/entering.ts'
import { runCommand } from '../act/session-commands.ts'
import { ActionList } from './list-parts.ts'
import { ShellPanel } from './shell-panel.tsx'
import { UsersReport } from './users-report.tsx'

const document = libraryDocument('whole-system')
const BUSY = { otherUsers: 'brief', workstations: 4, pool: 4 }

async function session(parameters, ...actions) {
  const user = pageUser({ plays: false })
  const interventions = [typed(0, ''), ...actions]
  await user.open(document, { inputs: { ...defaultInputs(document), parameters, interventions } })
  const columnAt = (seconds: number): string => {
    user.store.setState({ cursor: { time: seconds * 1e9, ordinal: -1 }, playing: false })
    return user.text(ShellPanel)
  }
  const rowsAt = (seconds: number): string[] =>
    columnAt(seconds) &&
    user
      .markup(ActionList)
      .match(/<tr.*?<\/tr>/g)
      .map((row) => textOf(row).trim().split(/\n+/).join(' · '))
  return { ...user, columnAt, rowsAt }
}

let busy: Awaited<ReturnType<typeof session>>
beforeAll(async () => {
  await ActionList.ahead()
  busy = await session(
    BUSY,
    typed(1, 'sleep 4 &'),
    typed(2, 'pwd'),
    typed(3, 'hostname'),
    typed(7, 'whoami'),
    at(8, 'crash', 'P4'),
  )
})

test('among other users, the list has the user’s own actions, and no result from after the cursor', () => {
  expect(busy.rowsAt(2.5)).toEqual([
    '1 s · W1 · sleep 4 & · runs on W1',
    expect.stringMatching(/^2 s · W1 · pwd · \/src \(/),
    '3 s · W1 · hostname · to come',
    '7 s · W1 · whoami · to come',
    '8 s · crash P4 · to come',
  ])
  expect(busy.columnAt(2.5)).toMatch(/Remove later actions\n.*Other users/s)
  expect(busy.rowsAt(6)[0]).toMatch(/sleep 4 & · done in 4/)
  expect(busy.rowsAt(9).at(-1)).toBe('8 s · crash P4 · done')
})

test('a line says that it waits for its shell, and what has kept it from running', async () => {
  const { rowsAt } = await session(
    {},
    typed(1, 'sleep 9'),
    typed(2, '^C'),
    typed(3, 'sleep 2'),
    typed(4, 'jobs'),
    typed(6, 'sleep 2'),
    typed(7, 'pwd'),
    at(7.5, 'crash', 'W1'),
    typed(8, 'ls'),
    at(9, 'lose', 'W2.sh/send99'),
  )
  expect(rowsAt(4.5)[3]).toBe('4 s · W1 · jobs · waits for its shell')
  expect(rowsAt(10)).toEqual([
    expect.stringMatching(/^1 s · W1 · sleep 9 · stopped after/),
    '2 s · W1 · ^C · done',
    expect.stringMatching(/^3 s · W1 · sleep 2 · done in [\d.]+ s$/),
    expect.stringMatching(/^4 s · W1 · jobs · done · waited 1\.\d+ s for its shell$/),
    expect.stringMatching(/^6 s · W1 · sleep 2 · interrupted/),
    '7 s · W1 · pwd · lost when W1 crashed',
    '7.5 s · crash W1 · done',
    '8 s · W1 · ls · not typed: W1 is down',
    '9 s · drop a message · no effect: no such message',
  ])
})

test('a line that opens or closes a transaction has its name or its outcome', async () => {
  const lines = [
    ['begin', 'T1'],
    ['cat main.c > copy', 'done in'],
    ['commit', 'committed'],
    ['commit', 'fails after'],
    ['begin; begin', 'T2'],
    ['commit', 'done in'],
    ['abort', 'aborted'],
    ['echo begin', 'begin'],
    ['begin; cat copy > other', 'T3'],
  ]
  const { rowsAt } = await session(
    {},
    ...lines.map(([line], i) => typed(i + 1, line)),
    { ...typed(10, 'rm copy'), target: 'W2' },
    typed(11, 'commit'),
  )
  const results = rowsAt(20).map((row) => row.split(' · ')[3].replace(/ \(?\d.*|:.*/, ''))
  expect(results).toEqual([...lines.map(([, result]) => result), 'done in', 'aborted'])
})

test('Things to try has the questions, and stays open while the user acts', async () => {
  const { act, fault, text, store } = await session({})
  await act((s) => s.listSuggestions(true))
  await act(() => runCommand(store, { label: 'List', text: 'ls' }))
  await fault('crash', 'F1')
  expect(text(SuggestionList)).toMatch(/Does the build still finish\?.*Lost quorum/s)
})

test('Look inside is the last button, so that a second press hits no other', () => {
  busy.columnAt(3.5)
  expect(busy.text(ShellPanel)).toMatch(/Undo\n.*Start again\n.*Parameters\n[^\n]*nside\n$/s)
})

test('the users’ section says that their workload is invented, and when it has stopped', () => {
  const reportAt = (seconds) => busy.columnAt(seconds) && busy.text(UsersReport)
  expect(reportAt(7)).toMatch('is invented, and stops after 20 seconds')
  expect(reportAt(7)).not.toMatch('Since you')
  expect(reportAt(8)).toMatch('Since you crashed P4')
  expect(reportAt(20.5)).toMatch('and stopped after 20 seconds')
})

test('inside another user’s command, the terminal is that user’s', async () => {
  const { store, state, act, markup, columnAt } = busy
  const chosen = (): string => /aria-pressed="true"[^>]*>(W\d)</.exec(markup(Terminal))[1]
  columnAt(6)
  expect(chosen()).toBe('W1')
  const { trace, levels } = lessonModelOf(state().run)
  // A multicast also reaches the other workstations, which then take part in the command.
  for (const { command, host, line } of typedCommandsOf(trace).simulated.slice(0, 12)) {
    await act(() => lookInside(store, levels.ofTopic(`command ${command}`)))
    expect(chosen(), line).toBe(host)
  }
})

test('inside a failed build, the column names the cause and not only make’s status', async () => {
  const { store, state, act, column } = await session(
    {},
    typed(1, 'make'),
    at(1.6, 'isolate', 'F2,F3'),
  )
  await act(() => lookInside(store, lessonModelOf(state().run).levels.ofTopic('command 2')))
  await act((s) => s.toEnd())
  expect(column()).toMatch(/The command fails: .*Error 75 \(no quorum\)\./)
})

test('the notice that a workstation is busy ends with its command', async () => {
  const { store, state, act, columnAt } = await session({}, typed(1, 'sleep 2'))
  columnAt(1.5)
  await act(() => runCommand(store, { label: 'Sleep', text: 'sleep 2' }))
  columnAt(2.5)
  expect(state().notice.sentence).toMatch('W1 is still running “sleep 2”')
  columnAt(3.5)
  expect(state().notice).toBeNull()
})
