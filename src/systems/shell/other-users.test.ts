// @slow
// The page with other users: what the column, the clock and the Timeline say is compared with the trace.
import { expect, test } from 'vitest'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { rowOf } from '../../analysis/lesson/row-of.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { affectedCommandsOf } from '../../analysis/sandbox/affected-commands.ts'
import { faultEffectAt } from '../../analysis/sandbox/fault-effect.ts'
import { lastingPrefix } from '../../analysis/sandbox/readable-states.ts'
import { loadSentence } from '../../analysis/sandbox/recent-load.ts'
import { sessionPaceOf } from '../../analysis/sandbox/session-pace.ts'
import { userRowAt } from '../../analysis/sandbox/user-rows.ts'
import { frameAt } from '../../analysis/timeline/frames.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { isSimulatedCommand } from '../../simulation/trace/other-users.ts'
import { testPage } from '../../testing/page/page.ts'
import { trial } from '../../testing/runs/trial.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { jobToStop } from '../../ui/experimenting/act/session-commands.ts'
import { spokenEvents } from '../../ui/experimenting/sandbox/latest-events.tsx'
import { rowsHere } from '../../ui/experimenting/sandbox/press-rows.ts'
import { comparisonsHere } from '../../ui/store/changes/before.ts'
import { setOtherUsers } from '../../ui/store/changes/parameter-actions.ts'
import { offersMap } from '../../ui/store/changes/what-if.ts'
import { linkOf, readLink } from '../../ui/store/links/link.ts'
import { startAgain } from '../../ui/store/modes/places.ts'
import { advanceClock, skipToResult } from '../../ui/store/playback/sandbox-clock.ts'
import { captionAt } from './analysis/captions.ts'
import { commandOf } from './analysis/work.ts'

const document = libraryDocument('whole-system')
const USERS = ['W2', 'W3', 'W4']
const line = (ms, text, target = 'W1') => ({ time: ms * 1e6, action: 'type', target, text })
const fault = (ms, action, target, amount?) => ({ time: ms * 1e6, action, target, amount })

async function busy(seconds, ...actions) {
  const run = trial(document, {
    parameters: { ...document.sessionParameters, otherUsers: 'on', workstations: 4, pool: 4 },
    interventions: [line(0, ''), ...actions],
    horizonNs: seconds * 1e9,
  })
  const model = await loadLessonModel({ ...run, inputs: { interventions: actions } })
  const prefixAt = (ms) => run.trace.firstAt(ms * 1e6 + 1)
  const effectAt = (ms) => faultEffectAt(model, actions, ms * 1e6, prefixAt(ms))
  return { ...run, model, prefixAt, effectAt }
}

const SAVE = line(5000, 'echo mine > note')
const crashed = await busy(14, SAVE, fault(7000, 'crash', 'F1'), fault(12_000, 'crash', 'W3'))
const cut = await busy(18, fault(7000, 'cut', 'cable', 350), fault(13_000, 'heal', 'cable'))

test('each row has the user’s running command and last result, and nothing from the future', () => {
  const seen = new Set()
  for (const { trace, model, prefixAt } of [crashed, cut])
    for (let ms = 0; ms < 14_000; ms += 130)
      for (const host of USERS) {
        const past = recordsOf(
          trace,
          ['commandBegun', 'commandEnded', 'crash'],
          0,
          prefixAt(ms) - 1,
        )
        const own = past.filter((each) => each.host === host)
        const last = own.findLastIndex(
          ({ type }, i) => type !== 'commandBegun' && own[i - 1]?.type === 'commandBegun',
        )
        const [begun, end] = [own[last - 1], own[last]]
        const { running, activity, ended, result } = userRowAt(model, host, prefixAt(ms))
        expect(running?.line).toBe(own.at(-1)?.line)
        expect(activity).toMatch(running ? /^in progress$/ : /^(is idle|is down)(, with orphans)?$/)
        expect(activity.startsWith('is down')).toBe(own.at(-1)?.type === 'crash')
        expect(ended?.line).toBe(begun?.line)
        if (end?.type !== 'commandEnded') continue
        const [, words, figure, unit] = /^(done in|fails after) ([\d.]+) (m?s)/.exec(result)
        expect(words).toBe(end.status === 0 ? 'done in' : 'fails after')
        expect((figure * (unit === 's' ? 1e9 : 1e6)) / (end.time - begun.time)).toBeCloseTo(1, 1)
        seen.add(words)
      }
  expect(seen.size).toBe(2)
})

test('the load is that which the run’s metrics measure', () => {
  for (const { model, summary } of [crashed, cut]) {
    const seconds = summary.simulatedNs / 1e9
    const figures = ['pool', 'disks', 'cable'].map((name) => summary.metrics[`${name}BusyPercent`])
    expect(loadSentence(model, seconds).match(/\d+/g).map(Number)).toEqual([
      seconds,
      ...figures.map(Math.round),
    ])
    expect(Math.min(...figures)).toBeGreaterThan(1)
  }
})

function countsIn({ trace }, fromMs, toMs) {
  const ends = recordsOf(trace, ['commandEnded']).filter(
    ({ command, time }) =>
      isSimulatedCommand(command) && fromMs <= time / 1e6 && time / 1e6 <= toMs,
  )
  return [ends.length, ends.filter(({ status }) => status !== 0).length]
}

test('a crash of one file server fails no command, and delays the first that asks it', () => {
  expect(crashed.effectAt(6999)).toBeUndefined()
  expect(crashed.effectAt(7000)).toMatchObject({
    detail: '',
    counts: expect.stringMatching(/none of .* has ended/),
  })
  const [ended, failed] = countsIn(crashed, 7000, 11_900)
  expect([ended > 0, failed]).toEqual([true, 0])
  const { counts, affected } = crashed.effectAt(11_900)
  expect(counts).toMatch(new RegExp(`^Since you crashed F1, ${ended} of .* none has failed\\.$`))
  const skip = crashed.trace.notes.work.decisions.find(({ reason }) => /^F1 does not/.test(reason))
  const joined = recordsOf(crashed.trace, ['commandJoined']).find(
    (it) => it.entity === skip.process,
  )
  expect(affected.command).toBe(joined.command)
  expect(crashed.effectAt(7700).detail).toMatch(/which is still running\.$/)
})

test('a workstation’s crash interrupts its user’s command, which is neither lost nor failed', async () => {
  const { trace } = cut
  const proposed = recordsOf(trace, ['changeProposed']).find(({ time }) => time > 2e9)
  const ms = Math.ceil(proposed.time / 1e6)
  const { line, host } = recordsOf(trace, ['commandBegun']).find(
    ({ command }) => command === commandOf(trace, proposed.entity, proposed.index),
  )
  const run = await busy(4, fault(ms, 'crash', host))
  expect(recordsOf(run.trace, ['commandEnded']).filter((it) => it.host === host)).toEqual([])
  expect(run.effectAt(ms + 1)).toMatchObject({
    counts: `Since you crashed ${host}, 1 of the other users’ commands has ended, and 1 has been interrupted.`,
    byUser: `${host}: 1 interrupted.`,
    detail: `The first one affected was ${host}’s “${line}”, which was interrupted.`,
    failure: '',
  })
})

test('the failures of a partition are counted, and so are the results since its repair', () => {
  const numbersIn = (sentence) => sentence.replace('none', 0).match(/\d+/g).map(Number)
  const { counts, detail } = cut.effectAt(17_900)
  expect(numbersIn(counts)).toEqual(countsIn(cut, 7000, 17_900))
  expect(numbersIn(counts)[1]).toBeGreaterThan(2)
  expect(detail).toMatch(/^Since you healed the partition, /)
  expect(numbersIn(detail)).toEqual(countsIn(cut, 13_000, 17_900))
})

test('the count since a restart has every command that has ended since, at each result', async () => {
  // W3 has crashed before its restart, and W2 is running.
  for (const host of ['W3', 'W2']) {
    const run = await busy(14, fault(2000, 'crash', 'W3'), fault(4000, 'reboot', host))
    const records = recordsOf(run.trace, ['commandBegun', 'commandEnded', 'crash'])
    const ends = USERS.flatMap((user) =>
      records
        .filter((each) => each.host === user)
        .filter(({ time }, i, own) => time >= 4e9 && own[i - 1]?.type === 'commandBegun'),
    )
    expect(ends.filter((each) => each.host === host).length).toBeGreaterThan(0)
    for (const { time } of ends) {
      const ms = Math.ceil(time / 1e6)
      const count = ends.filter((each) => each.time <= ms * 1e6).length
      expect(run.effectAt(ms).detail).toMatch(`Since you restarted ${host}, ${count} of them`)
    }
  }
})

test('the clock runs in real time, except for the user’s command and the first that a fault affects', () => {
  const { secondsAt } = sessionPaceOf(crashed.model)
  const watched = (fromMs, ms) => secondsAt((fromMs + ms) * 1e6) - secondsAt(fromMs * 1e6)
  const affectedMs = crashed.trace.time(affectedCommandsOf(crashed.model)[0].at) / 1e6
  expect(watched(1000, 3900)).toBeCloseTo(3.9)
  expect(watched(5000, 200)).toBeGreaterThan(4)
  expect(watched(affectedMs, 600)).toBeGreaterThan(3)
  expect(watched(9000, 2900)).toBeCloseTo(2.9)
})

test('the Timeline and the caption follow only the real user', () => {
  const { model, prefixAt } = crashed
  const lengthAt = (ms) => frameAt(model, ms * 1e6).to - frameAt(model, ms * 1e6).from
  expect([2500, 5050, 6000].map(lengthAt)).toEqual([24e9, 150e6, 24e9])
  const late = frameAt(model, 101e9)
  expect([late.from <= 81e9, 101e9 <= late.to]).toEqual([true, true])
  const captions = Array.from({ length: 690 }, (_, i) => captionAt(model, prefixAt(10 * i)))
  expect(captions.join()).toMatch(/W1 .*has finished on W1/)
  expect(captions.filter((each) => /W[234]|P\d/.test(each))).toEqual([])
})

async function sandbox() {
  const page = testPage(libraryDocument, { plays: false })
  await page.open(document)
  await page.act((s) => s.visit('sandbox'))
  return page
}

test('the switch seats three users, whose work is not the real user’s, and a link keeps the instant', async () => {
  const { store, state, act } = await sandbox()
  await act(() => setOtherUsers(store, true))
  expect(state().run.setup.otherUsers.hosts).toEqual(USERS)
  advanceClock(store, 6)
  expect(state().cursor.time / 1e9).toBeCloseTo(6, 0)
  expect([rowsHere(state()), spokenEvents(state()), jobToStop(state())]).toEqual([
    [],
    [],
    undefined,
  ])
  expect([offersMap(state()), comparisonsHere(state())]).toEqual([false, []])

  await act((s) => s.typeLine('W1', 'echo mine > note'))
  skipToResult(store)
  expect(rowsHere(state()).map(({ state }) => state)).toEqual(['done'])
  skipToResult(store)
  const { cursor, run } = state()
  expect(recordsOf(run.trace, ['commandEnded']).map(({ time }) => time)).toContain(cursor.time)

  const { opening } = await readLink(linkOf(state()), libraryDocument)
  await act((s) => s.openRun(opening))
  expect([state().cursor.time, state().notice]).toEqual([cursor.time, null])
  await act(() => startAgain(store))
  expect([state().cursor.time, state().run.setup.otherUsers.hosts]).toEqual([0, USERS])
})

test('no user is seated where the real one has typed, until that line is removed', async () => {
  const { store, state, act } = await sandbox()
  await act((s) => s.typeLine('W2', 'ls'))
  await act(() => setOtherUsers(store, true))
  expect([state().run.setup.otherUsers, state().notice.sentence]).toEqual([
    undefined,
    'Another user would sit at W2, where you have typed. Nothing was changed.',
  ])
  await act((s) => s.notice.action.run())
  expect(state().run.setup.otherUsers.hosts).toEqual(USERS)
})

test('the parameter leads from the lesson to the Sandbox, whose clock the users keep running', async () => {
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(document)
  await act((s) => s.setParameter('otherUsers', 'on'))
  expect(state()).toMatchObject({ mode: { kind: 'shell' }, tab: 'timeline', changes: {} })
  expect([state().run.setup.otherUsers.hosts, state().playing]).toEqual([['W2'], true])
})

test('a fault of a processor, a message or a disk names the first command that meets it, and slows the clock for that one', async () => {
  const { trace, model } = cut
  const begun = recordsOf(trace, ['taskBegun']).find(({ host }) => host.startsWith('P'))
  const proposed = recordsOf(trace, ['changeProposed']).find(({ time }) => time > 2e9)
  const writer = commandOf(trace, proposed.entity, proposed.index)
  const request = model.traffic.all.find(
    ({ at, label }) => at > proposed.index && /^PREPARE/.test(label),
  )
  const [startMs, writeMs] = [Math.ceil(begun.time / 1e6), Math.floor(proposed.time / 1e6)]
  const disk = trace.nameOf(model.setup.hosts.find(({ name }) => name === 'F1').disks[0].entity)
  for (const [action, command] of [
    [fault(startMs, 'slow', begun.host, 10), begun.command],
    [fault(writeMs, 'pause', 'F1', 500_000), writer],
    [fault(writeMs, 'lose', trace.nameOf(request.entity)), writer],
    [fault(writeMs, 'tear', disk), writer],
    [fault(writeMs, 'interrupt', disk), writer],
    [fault(100, 'pause', 'F1', 1000), undefined],
  ]) {
    const run = await busy(Math.ceil(action.time / 1e9) + 1, action)
    const { affected } = run.effectAt(action.time / 1e6 + 900)
    expect.soft([action.action, affected?.command]).toEqual([action.action, command])
    if (!affected) continue
    const { secondsAt } = sessionPaceOf(run.model)
    const ns = run.trace.time(affectedCommandsOf(run.model)[0].at)
    expect(secondsAt(ns + 1e6) - secondsAt(ns)).toBeGreaterThan(0.003)
  }
})

test('each user’s line counts their own commands, and keeps the program that an earlier crash took', async () => {
  const { trace, model } = cut
  const begun = recordsOf(trace, ['taskBegun']).find(({ host }) => host.startsWith('P'))
  const { host: owner } = recordsOf(trace, ['commandBegun']).find(
    (it) => it.command === begun.command,
  )
  const ms = Math.ceil(begun.time / 1e6) + 300
  const lost = await busy(
    12,
    fault(ms, 'crash', begun.host),
    fault(ms + 10, 'crash', 'L1'),
    line(ms + 20, 'pwd'),
    fault(ms + 2000, 'reboot', begun.host),
  )
  const linesAt = (run, ms) => run.effectAt(ms).byUser.split('\n')
  for (const later of [1, 200])
    expect(linesAt(lost, ms + later)).toEqual([`${owner} lost “${begun.line}”.`])
  const { counts, detail } = lost.effectAt(ms + 1900)
  expect(counts).toMatch(`Since your first fault, ${countsIn(lost, ms, ms + 1900)[0]} of`)
  expect(detail).toMatch(/^Since you crashed L1, /)
  expect(linesAt(lost, 11_900).filter((each) => /lost|delayed/.test(each))).toEqual([
    expect.stringMatching(`^${owner} lost .*1 delayed`),
  ])
  const ends = recordsOf(model.trace, ['commandEnded']).filter(
    ({ time }) => 7e9 <= time && time <= 12.9e9,
  )
  const count = (name, hasFailed) =>
    ends.filter(({ host, status }) => host === name && !!status === hasFailed).length
  expect(linesAt(cut, 12_900).map((each) => each.replace(/ \(.*\)/, ''))).toEqual(
    USERS.map((name) =>
      `${name}: ${count(name, false)} done, ${count(name, true)} failed.`.replace(
        / 0 done,|, 0 failed/,
        '',
      ),
    ).filter((each) => !each.endsWith(': 0 failed.')),
  )
})

test('a crashed workstation’s row tells that its programs still run', () => {
  const hosts = recordsOf(crashed.trace, ['taskBegun', 'taskEnded'], 0, crashed.prefixAt(12_000))
  const { running } = userRowAt(crashed.model, 'W3', crashed.prefixAt(11_999))
  const open = hosts.filter(
    ({ entity, command, host }) =>
      command === running.command &&
      host !== 'W3' &&
      hosts.filter((it) => it.entity === entity).length === 1,
  )
  const { activity } = userRowAt(crashed.model, 'W3', crashed.prefixAt(12_001))
  expect([open.length > 0, activity]).toEqual([true, 'is down, with orphans'])
})

test('while the stage plays, each machine holds one true state for long enough to be read', () => {
  const { model, trace } = crashed
  const { secondsAt, timeAt } = sessionPaceOf(model)
  const frames = Array.from({ length: Math.floor(20 * secondsAt(14e9)) }, (_, i) =>
    trace.firstAt(timeAt(i / 20)),
  )
  const textAt = (node, row, prefix) => latest(rowOf(node, row).history, prefix)?.chips[0]?.text
  for (const node of model.cards) {
    const held = frames.map((prefix) => lastingPrefix(model, node, prefix))
    const starts = held.flatMap((prefix, i) => (i > 0 && prefix !== held[i - 1] ? i : []))
    for (const [i, start] of starts.slice(1).entries())
      expect(start - starts[i]).toBeGreaterThanOrEqual(7)
    expect(held.filter((prefix, i) => prefix > Math.max(1, frames[i]))).toEqual([])
  }
  // Only the user's own commit is slowed down, so only its doubt is seen.
  const server = model.cards.find(({ name }) => name === 'F2')
  const doubtsAt = (prefixes) =>
    new Set(
      prefixes.flatMap((at) =>
        textAt(server, 'Replica', at) === 'in doubt' && trace.time(at) < 7e9
          ? Math.floor(trace.time(at) / 1e9)
          : [],
      ),
    )
  expect(doubtsAt(frames).size).toBeGreaterThan(1)
  expect(doubtsAt(frames.map((at) => lastingPrefix(model, server, at)))).toEqual(new Set([5]))
})
