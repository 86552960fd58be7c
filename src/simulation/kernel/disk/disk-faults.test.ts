// Disk faults on a whole host, and what a program sees of them.
import { describe, expect, test } from 'vitest'
import { faultMenu } from '../../../analysis/faults/fault-menu.ts'
import { recordText } from '../../../analysis/wording/describe-record.ts'
import { records, room, type Trial, trial } from '../../../testing/runs/trial.ts'
import { DiskEnd, Kind } from '../../trace/kinds.ts'
import type { Intervention } from '../../trace/run-inputs.ts'

/** A file server that writes pages to its disk for ever, 25 ms an access. */
function writes(interventions: readonly Intervention[], disk: object = {}): Trial {
  const document = room({
    hosts: [
      { name: 'A', metre: 50 },
      {
        name: 'F',
        metre: 90,
        disk: { preset: 'constant', accessMs: 25, blockBytes: 512, ...disk },
      },
    ],
    processes: [
      { name: 'files', host: 'F', program: 'file-server', restarts: true },
      {
        name: 'client',
        host: 'A',
        startMs: 300,
        program: 'page-client',
        args: { server: { process: 'files' }, direction: 'write', pages: 4, pageBytes: 512 },
      },
    ],
  })
  return trial(document, { interventions })
}
const ends = ({ trace }: Trial) => records(trace, Kind.diskClose).map((i) => trace.a(i))
const ms = 1e6

/** The start and end of the first write of the client’s page. */
function firstWrite({ trace }: Trial) {
  const open = records(trace, Kind.diskOpen).find((i) => trace.a(i) === 9) as number
  return { from: trace.time(open), to: trace.time(trace.closeOf(open)) }
}
const clean = writes([])
const { to } = firstWrite(clean)

describe('power', () => {
  const cut = (time: number) => writes([{ time, action: 'crash', target: 'F' }])
  test('fails before, during and after the transfer', () => {
    expect(ends(cut(to - 10 * ms)).at(-1)).toBe(DiskEnd.powerLost)
    expect(ends(cut(to - 100_000)).at(-1)).toBe(DiskEnd.torn)
    expect(ends(cut(to)).at(-1)).toBe(DiskEnd.done)
  })
  test('a processor that fails at the same instant tears nothing', () => {
    const halted = writes([{ time: to - 100_000, action: 'halt', target: 'F' }])
    expect(ends(halted).at(-1)).toBe(DiskEnd.done)
    expect(halted.summary.violations).toEqual([])
    expect(halted.summary.didNotApply).toEqual([])
    const words = records(halted.trace, Kind.crash).map((i) => recordText(halted, i))
    expect(words).toEqual(['F’s processor fails: its processes and volatile memory are lost.'])
  })
  test('can still fail after the processor has failed, but only once', () => {
    const both = writes([
      { time: to - 200_000, action: 'halt', target: 'F' },
      { time: to - 100_000, action: 'crash', target: 'F' },
      { time: to, action: 'crash', target: 'F' },
    ])
    expect(ends(both).at(-1)).toBe(DiskEnd.torn)
    expect(both.summary.didNotApply).toHaveLength(1)
    expect(records(both.trace, Kind.crash)).toHaveLength(1)
  })
  test('a restarted processor finds its disk still busy', () => {
    const again = writes([
      { time: to - 20 * ms, action: 'halt', target: 'F' },
      { time: to - 19 * ms, action: 'reboot', target: 'F' },
    ])
    expect(new Set(ends(again))).toEqual(new Set([DiskEnd.done]))
    expect(again.summary.violations).toEqual([])
  })
})

describe('a disk', () => {
  test('reports decay, failure and replacement to its program', () => {
    const decayed = writes([
      { time: 250 * ms, action: 'decay', target: 'F/disk', amount: 0 },
      { time: 260 * ms, action: 'reboot', target: 'F' },
    ])
    expect(ends(decayed)).toContain(DiskEnd.badChecksum)
    const lost = writes([{ time: to - 10 * ms, action: 'wreck', target: 'F/disk' }])
    expect(ends(lost).at(-1)).toBe(DiskEnd.diskLost)
    expect(lost.summary.didNotApply).toEqual([])
  })
  test('has a name of its own where there are several', () => {
    const { setup, trace } = writes([], { count: 2 })
    const disks = setup.hosts.find(({ name }) => name === 'F')?.disks ?? []
    expect(disks.map(({ entity, name }) => [trace.nameOf(entity), name])).toEqual([
      ['F/disk1', 'disk 1'],
      ['F/disk2', 'disk 2'],
    ])
  })
  test.each([
    ['decay', 'F/disk', 1e7, 'its blocks are 0 to'],
    ['decay', 'F/disk2', 1, 'names no disk'],
    ['wreck', 'A', undefined, 'names no disk'],
    ['halt', 'X', undefined, 'names no machine'],
  ])('%s of %s is refused: %s', (action, target, amount, sentence) => {
    const act = { time: 1, action, target, ...(amount === undefined ? {} : { amount }) }
    expect(() => writes([act])).toThrow(sentence)
  })
})

test('a disk’s menu offers its faults', () => {
  const { trace, setup } = clean
  const menu = faultMenu({ trace, setup, prefix: trace.length, time: to }, 'F/disk')
  expect(menu?.choices.map(({ intervention }) => intervention.action)).toEqual([
    'tear',
    'wreck',
    'replace',
    'crash',
    'halt',
    'reboot',
  ])
  expect(menu?.choices[0]?.vain).toBe('it writes nothing after this moment')
  const before = faultMenu({ trace, setup, prefix: 0, time: 0 }, 'F/disk')
  expect(before?.choices[0]?.vain).toBeNull()
  for (const { intervention } of menu?.choices ?? [])
    expect(() => writes([intervention])).not.toThrow()
})
