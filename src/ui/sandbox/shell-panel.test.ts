// The side column of a typed session, as its components render it.
import { beforeAll, expect, test } from 'vitest'
import { typedCommandsOf } from '../../analysis/sandbox/typed-commands.ts'
import { defaultInputs } from '../../document/default-inputs.ts'
import { libraryDocument } from '../../registry/catalogue.ts'
import { Terminal } from '../../systems/shell/view/terminal.tsx'
import { pageUser } from '../../testing/page/page-user.ts'
import { at, typed } from '../../testing/shell/session.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import { lookInside } from '../store/inside/entering.ts'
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
  return { ...user, columnAt }
}

let busy: Awaited<ReturnType<typeof session>>
beforeAll(async () => {
  busy = await session(
    BUSY,
    typed(1, 'sleep 4 &'),
    typed(2, 'pwd'),
    typed(3, 'hostname'),
    typed(7, 'whoami'),
    at(8, 'crash', 'P4'),
  )
})

test('among other users, a background job keeps its row until it has ended, and does not fold away', () => {
  const listedAt = (seconds) => busy.columnAt(seconds).match(/(?<=^W1: “)[^”]*/gm)
  expect([4, 7.5].map(listedAt)).toEqual([['sleep 4 &', 'hostname'], ['whoami']])
  expect(busy.columnAt(6)).toMatch(/“sleep 4 &”\ndone/)
  busy.columnAt(4)
  expect(busy.markup(ShellPanel).match(/<tr[^>]*>/g)).toEqual([
    '<tr data-state="waiting">',
    '<tr data-state="done" data-fold="row 0">',
  ])
})

test('the count of actions includes later lines, so it does not fall on going back', () => {
  const countAt = (seconds) => /All (\d+) actions/.exec(busy.columnAt(seconds))[1]
  expect([0.5, 2.5, 9].map(countAt)).toEqual(['5', '5', '5'])
})

test('the count of actions includes a line that is typed ahead, and Ctrl-C', async () => {
  const { columnAt } = await session(
    {},
    typed(1, 'sleep 9'),
    typed(2, '^C'),
    typed(3, 'sleep 2'),
    typed(4, 'pwd'),
  )
  const countAt = (seconds) => /All (\d+) actions/.exec(columnAt(seconds))[1]
  expect([0.5, 1.5, 2, 2.5, 4, 4.5, 6].map(countAt)).toEqual(Array(7).fill('4'))
})

test('the next action stands above the other users, who would push it out of view', () => {
  expect(busy.columnAt(2.5)).toMatch(
    /At 3 s you type hostname on W1\.\nThere are 2 more\.\nRemove later actions\n.*Other users/s,
  )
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
  const { command } = typedCommandsOf(trace).simulated.find(({ host }) => host === 'W3')
  await act(() => lookInside(store, levels.ofTopic(`command ${command}`)))
  expect(chosen()).toBe('W3')
})
