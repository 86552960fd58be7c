import { describe, expect, test } from 'vitest'
import { inspect } from '../../../analysis/inspector/inspect.ts'
import { recordSentence } from '../../../analysis/wording/describe-record.ts'
import { groupName } from '../../../analysis/wording/names.ts'
import { CHANGE, Field } from '../../../simulation/trace/fields.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { machinesInDetails } from '../../../testing/pictures/details-picture.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { type Room, records, room, type Trial, trial } from '../../../testing/runs/trial.ts'
import { nobodyHoldsTheList } from '../scenarios/nobody-holds-the-list/document.ts'
import { columnName, deliveryGrid, tallyOf } from './delivery-grid.ts'
import { groupIndexOf } from './group-index.ts'

/** A client on A, a member on each of S1 … Sn. */
function query(members: number, asker: object, parts: Partial<Room> = {}) {
  return room({
    network: { preset: 'eth10' },
    groups: [{ name: 'fs', number: 42 }],
    hosts: [
      { name: 'A', metre: 10, buffers: 32 },
      { name: 'S', metre: 20, spacing: 5, count: members, role: 'server' },
    ],
    processes: [
      { name: 'member', host: 'S', program: 'member', args: { group: { process: 'fs' } } },
      {
        name: 'client',
        host: 'A',
        program: 'asker',
        args: { group: { process: 'fs' }, ...asker },
        startMs: 10,
      },
    ],
    ...parts,
  })
}
const grid = ({ trace }: Trial, prefix = trace.length) =>
  deliveryGrid(trace, prefix, [...groupIndexOf(trace, prefix).members.keys()][0])
const states = (t: Trial, prefix?: number) => grid(t, prefix).cells.map(({ state }) => state)
const lose = (target: string) => ({ time: 0, action: 'lose', target }) as const

describe('delivery by member', () => {
  test('fills as the run goes: queue, Receive, Reply, the reply taken', () => {
    const t = trial(query(1, { replies: 1 }))
    const past = (kind: number) => (records(t.trace, kind, /send1$/)[0] as number) + 1
    expect(states(t, past(Kind.sendOpen))).toEqual(['none'])
    expect(states(t, past(Kind.queued))).toEqual(['queued'])
    expect(states(t, past(Kind.received))).toEqual(['received'])
    expect(states(t, past(Kind.replied))).toEqual(['replied'])
    expect(states(t, past(Kind.replyQueued))).toEqual(['arrived'])
    expect(states(t)).toEqual(['taken'])
    expect(states(t, past(Kind.queued))).toEqual(['queued'])
  })
  test('the first reply is taken; the next Send throws away what nobody fetched', () => {
    const t = trial(query(4, { replies: 2, queries: 2, thinkMs: 20 }))
    const [first, second] = grid(t).messages
    expect(tallyOf(first as never, t.trace.length)).toEqual({
      members: 4,
      heard: 4,
      missed: 0,
      replied: 4,
      taken: 2,
      thrown: 2,
      delivered: 0,
    })
    expect(tallyOf(second as never, t.trace.length).taken).toBe(2)
  })
  test('a member that missed it, and why', async () => {
    const t = trial(query(3, { replies: 3 }), {
      interventions: [lose('A.client/send1/SEND.*@S2')],
    })
    expect(states(t)).toEqual(['taken', 'missed', 'taken'])
    const cell = grid(t).cells[1]
    expect(recordSentence(t, cell?.record as number)).toContain('lost')
    expect((await figureOf(t, 'delivery-to-fs'))().rows).toMatchObject([
      { label: 'S1', cells: [{ text: 'reply collected' }] },
      { label: 'S2', cells: [{ text: 'missed', record: cell.record }] },
      { label: 'S3', cells: [{ text: 'reply collected' }] },
    ])
  })
  test('lost on the way to all, then sent again', () => {
    const t = trial(query(2, { replies: 2 }), { interventions: [lose('A.client/send1/SEND.1')] })
    const lost = records(t.trace, Kind.lost)[1] as number
    expect(states(t, lost + 1)).toEqual(['missed', 'missed'])
    expect(states(t)).toEqual(['taken', 'taken'])
  })
  test('a reply that was lost stays so', () => {
    const t = trial(query(2, { replies: 2 }), { interventions: [lose('A.client/send1/REPLY.2')] })
    expect([...states(t)].sort()).toEqual(['replyLost', 'taken'])
  })
  test('a message that members deliver: missed, held, delivered', () => {
    const t = trial(
      room({
        network: { preset: 'eth10' },
        groups: [{ name: 'team', number: 1 }],
        hosts: [{ name: 'R', metre: 20, spacing: 5, count: 3, buffers: 16 }],
        processes: [
          {
            name: 'site',
            host: 'R',
            program: 'token-site',
            args: { group: { process: 'team' }, sites: { processes: 'site' }, letters: 2 },
          },
        ],
      }),
      { interventions: [lose('R2.site/letter1/BROADCAST.1@R3')] },
    )
    const column = (prefix: number) =>
      grid(t, prefix)
        .cells.filter((_, i) => i % grid(t, prefix).messages.length === 0)
        .map(({ state }) => state)
    const past = (kind: number, entity?: RegExp) =>
      (records(t.trace, kind, entity)[0] as number) + 1
    expect(column(past(Kind.broadcast))).toEqual(['none', 'own', 'none'])
    expect(column(past(Kind.packetIn, /letter1\/BROADCAST/))).toEqual(['received', 'own', 'missed'])
    expect(column(past(Kind.numbered))).toEqual(['kept', 'own', 'missed'])
    expect(column(past(Kind.held, /R3/))[2]).toBe('kept')
    expect(columnName(t.trace, grid(t), 0)).toBe(
      t.trace.read(records(t.trace, Kind.logged)[0]).message,
    )
    expect(column(t.trace.length)).toEqual(['delivered', 'delivered', 'delivered'])
    const held = (records(t.trace, CHANGE + Field.tokenHeld, /R2/)[0] as number) + 1
    const tokens = [1, 2, 3].map(
      (n) =>
        t.trace.value(
          t.trace.entity(records(t.trace, Kind.processCreated, new RegExp(`^R${n}`))[0]),
          Field.tokenHeld,
          held,
        ) === 1,
    )
    expect(tokens).toEqual([false, true, false])
  })
  test('who joins later was no member of what was sent before', () => {
    const late = {
      name: 'late',
      host: 'Z',
      program: 'member',
      args: { group: { process: 'fs' } },
      startMs: 30,
    }
    const one = { group: { process: 'fs' } }
    const t = trial(
      query(
        1,
        {},
        {
          hosts: ['A', 'S', 'Z'].map((name, i) => ({ name, metre: 10 + 10 * i })),
          processes: [
            { name: 'member', host: 'S', program: 'member', args: one },
            late,
            {
              name: 'client',
              host: 'A',
              program: 'asker',
              args: { ...one, queries: 2, replies: 2, thinkMs: 60 },
              startMs: 10,
            },
          ],
        },
      ),
    )
    expect(states(t)).toEqual(['taken', 'taken', 'absent', 'taken'])
  })
})

describe('membership on the stage', () => {
  test('follows the cursor and is cleared by a crash', async () => {
    const t = trial(query(3, {}), {
      interventions: [{ time: 200_000_000, action: 'crash', target: 'S2' }],
    })
    const at = async (record) =>
      (await machinesInDetails(t, t.trace.cursorAfter(record))).said('fs')
    expect(await at(0)).toBeUndefined()
    expect(await at(records(t.trace, Kind.joined)[1])).toBe('Group ① fs: S1, S2')
    expect(await at(t.trace.length - 1)).toBe('Group ① fs: S1, S3')
  })
  test('a multicast is labelled, and non-members do not accept it', async () => {
    const t = trial(
      query(
        2,
        {},
        {
          hosts: [
            { name: 'A', metre: 10 },
            { name: 'S', metre: 20, spacing: 5, count: 2, role: 'server' },
            { name: 'Z', metre: 60 },
          ],
        },
      ),
    )
    const open = records(t.trace, Kind.transmitOpen)[0] as number
    const time = t.trace.time(open) + 20_000
    const { texts, said } = await machinesInDetails(t, { time, ordinal: -1 })
    expect(texts).toContainEqual(expect.stringMatching(/ → 2 machines$/))
    expect(said('A.client/send1/SEND.1')).toMatch(/^On the network: A sends .* to S1, S2\.$/)
  })
  test('an interface says how many groups it lets through, and forgets them after a crash', () => {
    const t = trial(query(1, {}), {
      interventions: [{ time: 200_000_000, action: 'crash', target: 'S1' }],
    })
    const changes = records(t.trace, CHANGE + Field.multicasts).map((i) => t.trace.b(i))
    expect(changes).toEqual([1, 0])
  })
})

describe('in the inspector', () => {
  const t = trial(query(3, { replies: 2, queries: 2, thinkMs: 20 }))
  const at = { ...t, prefix: t.trace.length, time: t.trace.simulatedNs }
  const facts = (name: string) =>
    Object.fromEntries((inspect(at, name)?.facts ?? []).map(({ term, value }) => [term, value]))
  test('a group', () => {
    expect(inspect(at, 'fs')?.title).toBe('The group fs')
    expect(facts('fs')).toMatchObject({
      'on S1': 'member',
      'on S3': 'member',
      address: '09-00-56-FF-80-2A',
      'who may join': 'anybody',
    })
  })
  test('a Send to it', () => {
    expect(facts('A.client/send1')).toMatchObject({
      to: 'the group fs',
      received: '3 of 3 members',
      answered: '3 of 3',
      collected: '2 replies',
      discarded: '1 reply',
    })
  })
  test('a member, its place, its machine', () => {
    expect(facts('S1.member')).toMatchObject({ 'member of': 'the group fs' })
    expect(facts('S1.member/fs')).toMatchObject({ received: '2 of 2 messages' })
    expect(facts('S1')).toMatchObject({ filter: 'its own, broadcast, 1 multicast' })
  })
})

test('a group that a program has made has its number for a name, and the founder’s user', () => {
  const t = trial(nobodyHoldsTheList)
  const at = { ...t, prefix: t.trace.length, time: t.trace.simulatedNs }
  const [group] = groupIndexOf(t.trace, at.prefix).members.keys()
  const number = /\d+$/.exec(t.trace.nameOf(group))?.[0]
  expect(groupName(t.trace, group)).toBe(number)
  const facts = (name: string) => inspect(at, name)?.facts ?? []
  expect(facts('A.founder')).toContainEqual(
    expect.objectContaining({ term: 'member of', value: `the group ${number}` }),
  )
  expect(facts(t.trace.nameOf(group))).toContainEqual({
    term: 'who may join',
    value: 'processes of its creator’s user',
  })
})
