// @slow
// What the terminals, the side column and the picture say during a session in the whole system.

import { expect, test } from 'vitest'
import { typedFault } from '../../../simulation/trace/typed-faults.ts'
import { terminalRecords, terminalState } from '../../../systems/shell/analysis/screen.ts'
import { commandTopic } from '../../../systems/shell/analysis/work.ts'
import { Terminal } from '../../../systems/shell/view/terminal.tsx'
import { pageUser, textOf, userOf } from '../../../testing/page/page-user.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { runCommand } from '../../experimenting/act/session-commands.ts'
import { ActionList } from '../../experimenting/sandbox/list-parts.ts'
import { allSuggestions } from '../../lesson/story/suggestions.tsx'
import { commandsHere } from '../changes/offered-commands.ts'
import { lookInside } from '../inside/entering.ts'
import { offeredLevel } from '../inside/level-here.ts'
import { linkOf } from '../links/link.ts'
import { removeLaterActions } from './operations.ts'
import { explainFaults, resumeSession } from './shell.ts'

/** The markup of one terminal. */
const terminalOf = ({ markup }, host = 'W1') =>
  markup(Terminal)
    .split('<section')
    .find((each) => each.includes(`Terminal on ${host}`))

const outputOf = (user, host) =>
  textOf(/<div role="log".*?<\/div>/s.exec(terminalOf(user, host))[0])
    .replace(/\s+/g, ' ')
    .trim()

async function session(opening = { entersSandbox: true }) {
  const user = await userOf('whole-system', opening)
  const { store, state, act } = user
  const hosts = state().run.setup.hosts.map(({ name }) => name)
  return {
    ...user,
    output: (host) => outputOf(user, host),
    type: (line, host = 'W1') =>
      act((s) => s.typeLine(host, line, typedFault(line, host, hosts) ?? undefined)),
    build: () => act((s) => runCommand(store, commandsHere(s)[0])),
  }
}

async function recipientOf({ state }) {
  const recipient = pageUser()
  await recipient.follow(linkOf(state()))
  return recipient
}

test('with the clock paused, ps, migrate and kill reach a job, and two transactions conflict', async () => {
  const user = await session()
  const { state, output, picture, type, pause, skip } = user
  async function byHand(line, host) {
    await type(line, host)
    await skip()
    expect(output(host)).toContain(`$ ${line}`)
  }
  await pause()
  await byHand('primes 200000 @ P2 &')
  expect(terminalOf(user)).toContain('placeholder="Enter skips to the end of the job"')
  await byHand('ps')
  expect(output()).toContain('P2 primes 200000')
  await byHand('migrate %1 P5')
  expect(output()).toContain('moved from P2 to P5')
  await byHand('kill %1')
  expect(output()).toContain('Killed primes')
  expect(output()).not.toContain('primes up to')

  await byHand('begin; echo one >> note')
  await byHand('begin; echo two >> note', 'W2')
  await byHand('commit')
  await byHand('commit', 'W2')
  expect(output()).toContain('committed')
  expect(output('W2')).toContain('Conflict with another transaction')

  expect(linkOf(state())).toContain('fanOut=parallel')
  const recipient = await recipientOf(user)
  for (const host of ['W1', 'W2']) expect(outputOf(recipient, host)).toBe(output(host))
  expect(recipient.state().cursor).toEqual(state().cursor)
  expect(recipient.picture()).toBe(picture())
})

test('typed faults answer and are explained, and the session then goes on', async () => {
  const { store, state, act, column, output, type } = await session({})
  await type('crash P1')
  await type('reboot P1')
  await type('crash F1', 'W2')
  await type('crash F2', 'W2')
  expect(output('W2')).toBe('$ crash F1 [F1 crashed] $ crash F2 [F2 crashed]')
  await type('echo hi > a')
  expect(output()).toContain('No quorum')
  await act(() => explainFaults(store))
  expect(column()).toMatch(/P1 crashes.*F1 crashes.*F2 crashes.*Back to the Sandbox/s)
  expect(column()).not.toContain('Already scheduled')
  await act(() => resumeSession(store))
  expect(state().mode).toMatchObject({ kind: 'shell', experiment: null })
})

test('a scene ends on its causes, one Undo restores the session, and a selected transaction is shown alone', async () => {
  const user = await session()
  const { store, state, act, column, output, picture, type } = user
  await type('pwd')
  for (const name of ['Killed job', 'Conflict'])
    await act((s) => s.applySuggestion(allSuggestions(s).find(({ label }) => label === name)))
  expect(output('W2')).toContain('Conflict with another transaction')
  expect(column()).toMatch(/Conflict.*W2’s transaction aborts/s)
  expect((await recipientOf(user)).column()).toBe(column())

  // A click on a command in the terminal opens its level, which offers its transaction.
  const { run } = state()
  const { lines } = terminalState(terminalRecords(run.trace), 'W1')
  const { command } = lines.find(({ text }) => text.includes('committed'))
  await act(() => lookInside(store, lessonModelOf(run).levels.ofTopic(commandTopic(command))))
  expect(offeredLevel(state()).label).toMatch(/^T\d+ \(note\)/)
  await act((s) => lookInside(store, offeredLevel(s).name))
  await act((s) => s.setTab('diagram'))
  expect(column()).toContain('F1, F2 and F3 have logged PREPARED, and vote YES.')
  expect(column()).toMatch(/Logged.*T\d+ COMMIT.*YES from F1, F2 and F3/s)
  expect(picture()).toContain('COMMIT')
  expect(picture()).not.toContain('READ')
  await act((s) => s.undo())
  expect(output()).toBe('$ pwd /src')
})

test('the end of a prepared session offers something to look inside', async () => {
  const { state, act, column } = await session()
  await act((s) =>
    s.applySuggestion(allSuggestions(s).find(({ label }) => label === 'Lost quorum')),
  )
  expect(column()).toMatch(/The second write is refused.*Look inside/s)
  expect(offeredLevel(state()).label).toBe('echo two > note')
})

test('a session that begins in the tour commits in parallel, and Undo returns to the step', async () => {
  const { state, act, column, output, type } = await session({})
  for (const title of ['A read']) {
    await act((s) => s.storyStep(1))
    expect(column()).toContain(title)
  }
  const step = column()
  await type('cat note')
  expect(output()).toContain('$ cat note hello')
  expect(linkOf(state())).toContain('fanOut=parallel')
  await act((s) => s.undo())
  expect(column()).toBe(step)
  expect(linkOf(state())).not.toContain('fanOut')
})

test('a build fails without a majority, and succeeds after a restart; a paused clock stays paused', async () => {
  const user = await session()
  const { store, state, act, column, output, build, fault, pause, skip } = user
  await build()
  expect(output()).toContain("'calc' done")
  await pause()
  await build()
  await act((s) => s.seek({ time: s.cursor.time + 10e6, ordinal: -1 }))
  const { cursor } = state()
  for (const machine of ['L1', 'F1', 'F2']) {
    await fault('crash', machine)
    expect(state().cursor).toEqual(cursor)
  }
  await skip()
  expect(output()).toContain('No quorum')
  await act((s) => s.play(true))
  await fault('reboot', 'F1')
  await build()
  expect(output()).toMatch(/No quorum.*cc -c main.c.*'calc' done/)

  await act((s) => s.seek({ time: 1e6, ordinal: -1 }))
  await ActionList.ahead()
  expect(column()).toMatch(/make.*Remove later actions/s)
  expect(terminalOf(user)).toContain('placeholder="type to insert a line here"')
  await act(() => removeLaterActions(store))
  expect(linkOf(state())).not.toContain('crash:F1')
})
