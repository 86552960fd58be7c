// @slow
// What the menus, the rows and the picture say while a user works in a lesson's Sandbox.
import { expect, test } from 'vitest'
import { NS_PER_MS, NS_PER_US } from '../../../base/time-units.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { columnOf } from '../../../testing/sandbox/sandbox-column.ts'
import { ParametersPane } from '../../experimenting/parameters/parameters-pane.tsx'

const sandbox = (lesson) => userOf(lesson, { entersSandbox: true })

/** Its clock moves only by Skip ahead, and so it does not run on to a timeout. */
async function stillSandbox(lesson) {
  const user = pageUser({ plays: false })
  await user.open(libraryDocument(lesson), { entersSandbox: true })
  return user
}

const like = (...patterns) => patterns.map((pattern) => expect.stringMatching(pattern))
const namesIn = (picture) => [...picture.matchAll(/aria-label="([^"]*)"/g)].map(([, name]) => name)

test('Raft has a leader before the first write', async () => {
  const { state, picture, press } = await sandbox('raft-log')
  expect(namesIn(picture())).toContainEqual(expect.stringMatching(/S2.*leader/))
  await press('Write x = 1')
  const [{ time, target }] = state().inputs.interventions
  expect(target).toBe('C1')
  expect([0, NS_PER_US]).toContain(time - libraryDocument('raft-log').byHand.readyMs * NS_PER_MS)
})

test('a follower can be made to time out, and a leader cannot', async () => {
  const { picture, menu, fault } = await sandbox('raft-log')
  expect(menu('S5')).toContain('Make it time out')
  await fault('fire', 'S5/timeout')
  expect(namesIn(picture())).toContainEqual(expect.stringMatching(/S5.*leader/))
  expect(menu('S5')).toContain('Crash it')
  expect(menu('S5')).not.toContain('Make it time out')
})

test('the table of logs draws an entry dashed until it is committed', async () => {
  const { words, press, fault } = await sandbox('raft-log')
  for (const server of ['S1', 'S3', 'S4']) await fault('crash', server)
  await press('Write x = 1')
  expect(words()).toMatch(/S2: [^.]*x=1 \(term 1, dashed\)/)
  await fault('reboot', 'S1')
  expect(words()).toMatch(/S2: [^.]*x=1 \(term 1\)/)
})

test('each election that the user starts is listed with its winner', async () => {
  const { rows, press, skip } = await stillSandbox('raft-election')
  await press('Start an election at S1')
  await skip()
  expect(rows()).toEqual(like(/S1 leads term 1/))
  await press('Start an election at S3')
  await skip()
  expect(rows()).toEqual(like(/S1 leads term 1/, /S3 leads term 2/))
})

test('a read waits for a lock, and the commit lets it through', async () => {
  const { act, rows, ask, skip } = await stillSandbox('two-phase-commit')
  for (const [label, transaction] of [
    ['Begin a transaction', 'T'],
    ['Write an item', 'T'],
    ['Begin a transaction', 'U'],
    ['Read an item', 'U'],
  ]) {
    await ask('C', label, { transaction, item: 'c' })
    await skip()
  }
  expect(rows().at(-1)).toMatch(/U reads c: waits/)
  await ask('C', 'Commit', { transaction: 'T' })
  await act((s) => s.toEnd())
  expect(rows().slice(-2)).toEqual(like(/U reads c: 1$/, /Commit.*committed/))
})

test('a read stays after its write when a parameter makes the write slower', async () => {
  const { state, act, rows, press } = await sandbox('price-of-consistency')
  const times = () => state().inputs.interventions.map(({ time }) => time)
  await press('A writes x1')
  await press('B reads')
  const before = times()
  expect(before).toHaveLength(2)
  await act((s) => s.setParameter('w', 5))
  expect(times()).not.toEqual(before)
  await act((s) => s.toEnd())
  expect(rows()).toEqual(like(/^A writes x1: /, /^B: Read the file: x1$/))
  expect(columnOf(state()).join()).toMatch(/B returns v1.*A’s write commits.*B reads v1/s)
})

test('two presses at one instant collide and back off, unlike one alone', async () => {
  const { act, picture, rows, press, ask, pause, skip } = await sandbox('ethernet-collision')
  await pause()
  await press('Send from S1')
  await press('Send from S2')
  await skip()
  expect(rows()).toEqual(like(/arrives at attempt [2-9]/, /arrives at attempt [2-9]/))
  expect(picture()).toMatch(/backoff \d slots?/)
  await act((s) => s.undo())
  await skip()
  expect(rows()).toEqual(like(/arrives at attempt 1/))
  // A time that is typed into the menu may lie within the first frame.
  await ask('S2', 'Send a frame', {}, 10 * NS_PER_US)
  await act((s) => s.toEnd())
  expect(rows()[0]).toMatch(/attempt [2-9]/)
})

test('a station is separated by a cut, which stops signals too, and Parameters lists the operations', async () => {
  const { act, text, menu, ask } = await sandbox('ethernet-collision')
  expect(menu('S2')).toContainEqual(expect.stringMatching(/^Cut the cable/))
  expect(menu('S2')).not.toContainEqual(expect.stringMatching(/^Isolate/))
  await ask('S2', 'Send a frame')
  await act((s) => s.setPane('parameters'))
  expect(text(ParametersPane)).toMatch(/S2: Send a frame.*\n.*attempt 1/)
  expect(text(ParametersPane)).not.toContain('Simulating')
})

test('a machine that has crashed gets a new member, which answers the group', async () => {
  const { picture, rows, press, fault } = await sandbox('nobody-holds-the-list')
  expect(namesIn(picture())).toContain('b1, in group 256')
  await fault('crash', 'B')
  expect(namesIn(picture())).not.toContainEqual(expect.stringMatching(/^b1/))
  await press('Send to the group')
  await fault('reboot', 'B')
  for (const label of ['Add a member', 'Add a member', 'Send to the group']) await press(label)
  expect(rows()).toEqual(
    like(/a reply from a1/, /c1 joined/, /b2 joined/, /replies from a1, b2 and c1/),
  )
})

test('a disk decays, fails and is replaced, and Cleanup rewrites it', async () => {
  const { column, picture, list, menu, press, fault } = await sandbox('stable-storage')
  expect(list()).toContain('Disk 1 of S')
  const [, disk] = /data-machine="(S\/disk1[^"]*)"/.exec(picture())
  expect(menu(disk)).toContain('Let this block decay')
  expect(menu(disk)).toContain('Crash S in the middle of its next write')
  await fault('decay', 'S/disk1', { amount: 1 })
  expect(picture()).toContain('decayed')
  expect(menu(disk, true)).toContain('Fail the whole disk')
  await fault('wreck', 'S/disk1')
  expect(menu(disk)).toContain('Replace it with an empty disk')
  await fault('replace', 'S/disk1')
  await press('Run Cleanup')
  expect(column()).toContain('disk 1 is rewritten')
})

test('Chord offers a server that is not in the ring only to join it', async () => {
  const { menu, ask } = await sandbox('consistent-hashing')
  const offers = () => menu('N26').filter((label) => !/^(Crash|Isolate)/.test(label))
  expect(offers()).toEqual(['Join the ring'])
  await ask('N26', 'Join the ring')
  expect(offers()).toEqual(['Look up a key', 'Leave the ring'])
})
