// @slow
// A scenario is made from the machines' menus.
import { expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { instantOnScreen } from '../../store/action-menu.ts'
import { clockOf } from '../../store/playback/sandbox-clock.ts'
import { keepArgument } from './asking.ts'
import { CommandForm } from './command-form.tsx'
import { joinLine, readLine, sendLine, writeLine } from './command-lines.ts'
import { entriesOf, typeFromMenu } from './menu-lines.ts'

async function session(id = 'whole-system') {
  const { store, state, act, open, text } = pageUser()
  await open(libraryDocument(id), { entersSandbox: true })
  const now = () => instantOnScreen(state())
  const type = (machine, text, menu = { time: now() }) =>
    act(() => typeFromMenu(store, menu, machine, { text }))
  const entries = (machine, time = now()) => entriesOf(state(), machine, time)
  return {
    ...{ state, act, now, type },
    /** What a form of W1's menu says once this has been entered in a field. */
    form(form, field, value) {
      keepArgument(store, field, value)
      const props = { model: lessonModelOf(state().run), machine: 'W1', anchor: { x: 0, y: 0 } }
      return text(CommandForm, { ...props, menu: { form, time: now() } })
    },
    labels: (machine, time) => entries(machine, time).map(({ label }) => label),
    choose: (machine, label) =>
      type(machine, entries(machine).find((each) => each.label === label).text),
    finish: () => act((s) => s.seek({ time: clockOf(s).stopNs, ordinal: -1 })),
    lines: () => state().inputs.interventions.slice(1),
    output: () =>
      recordsOf(state().run.trace, ['textShown'])
        .map(({ output }) => output)
        .join(''),
  }
}

test('the entries follow the lines that are typed, even before those have run', async () => {
  const { labels, choose, type, output, now } = await session()
  const start = now()
  const usual = ['Write a file…', 'Read a file…']
  expect(labels('W2')).toEqual(['Join a group…', 'Begin a transaction', ...usual, 'More commands…'])
  expect([labels('P1'), labels('F1')]).toEqual([['Join a group…'], []])
  await type('P1', joinLine('workers', ['P1', 'P2']))
  await choose('W2', 'Begin a transaction')
  expect(labels('W2')).toEqual([
    'Send to a group…',
    'Join a group…',
    ...usual,
    'Commit',
    'Abort',
    'More commands…',
  ])
  expect(labels('W1')).toContain('Begin a transaction')
  expect(labels('W2', start - 1)).toContain('Begin a transaction')
  await type('W2', writeLine('savings', '90'))
  await type('W1', sendLine('workers', "it's > 5", true))
  await choose('W2', 'Commit')
  expect(labels('W2')).toContain('Begin a transaction')
  expect(output()).toContain("P2 has received “it's > 5”")
  expect(output()).toContain('committed')
})

test('a member can leave, and a crash ends a transaction and a membership', async () => {
  const { act, labels, choose, type, finish, lines, now } = await session()
  await type('P1', joinLine('workers', ['W2', 'P1']))
  await choose('W2', 'Begin a transaction')
  await finish()
  await choose('P1', 'Leave “workers”')
  await finish()
  expect(lines().at(-1)).toMatchObject({ target: 'W1', text: 'group leave workers P1' })
  expect(labels('P1')).toEqual(['Join a group…'])
  expect(labels('W2')).toEqual(expect.arrayContaining(['Leave “workers”', 'Commit']))
  for (const action of ['crash', 'reboot']) {
    await act((s) => s.intervene({ time: now() + 1e6, action, target: 'W2' }))
    await finish()
    expect(labels('W2').length > 0).toBe(action === 'reboot')
  }
  expect(labels('W2').filter((label) => /Leave|Commit/.test(label))).toEqual([])
})

test('an action follows a commit at once, and one on a lane keeps the later ones', async () => {
  const { type, finish, lines, now } = await session()
  await type('W1', writeLine('note', 'one'))
  await finish()
  const end = now()
  await type('W1', readLine('note'))
  expect(lines()[1].time - end).toBeLessThanOrEqual(1e6)
  const time = lines()[0].time + 5e6
  await type('W1', 'begin', { time, isOnLane: true })
  expect(lines()).toMatchObject([{}, { time, text: 'begin' }, { text: 'cat note' }])
})

test('what the user enters stays text', async () => {
  const { type, finish, output } = await session()
  const texts = ["it's > 5", `"$HOME" isn't \`x\` \\n`, '~ * # @ P1; (a) &', '-n', '  é ', '']
  for (const [i, text] of texts.entries()) {
    const file = ['-n', "a b's", '&1', '*', '~', '2'][i]
    await type('W1', writeLine(file, text))
    await type('W1', readLine(file))
    await finish()
  }
  expect(output()).toBe(texts.map((text) => `${text}\n`).join(''))
})

test('a network operating system offers no transaction', async () => {
  const { act, labels } = await session('one-machine-image')
  expect(labels('W')).toContain('Begin a transaction')
  await act((s) => s.applySuggestion({ label: '', set: { regime: 'network' } }))
  expect(labels('W')).not.toContain('Begin a transaction')
})

test('the forms for groups refuse what the shell would, with its reason', async () => {
  const { act, form, type, finish, output } = await session()
  await act((s) => s.change({ parameters: { ...s.inputs.parameters, names: 'W2:bob' } }))
  const cases = [
    ...['Team', 'my team', 'overlong9', '1st', 'Files', 'p1', 'Bob', 'w2'].map((name) => [
      form('join', 'group', name),
      joinLine(name, ['W1']),
    ]),
    ...['x'.repeat(24), 'x'.repeat(25), 'grüß'].map((words) => [
      form('send', 'text', words),
      sendLine('team', words, true),
    ]),
  ]
  for (const [shown, line] of cases) {
    const before = output().length
    await type('W1', line)
    await finish()
    const [, reason] = /^group: (?:.*: )?(.*)/.exec(output().slice(before)) ?? []
    expect(shown.toLowerCase(), line).toContain(reason?.toLowerCase() ?? 'w1 $ group')
  }
  expect(cases.filter(([shown]) => shown.includes('W1 $')).length).toBe(3)
})
