/** The programs that the lesson's questions are about, as pseudocode and as a tree. */

import type { Figure } from '../../../analysis/api.ts'

/** A line of code, then the activities during which a thread is at it. */
type Line = readonly [text: string, ...activities: string[]]

const SEMAPHORES: readonly Line[] = [
  ['put:  P(slots)', 'P(slots)'],
  ['  P(mutex)', 'producer P(mutex)'],
  ['  add item', 'put'],
  ['  V(mutex); V(items)'],
  ['take: P(items)', 'P(items)'],
  ['  P(mutex)', 'consumer P(mutex)'],
  ['  remove item', 'take'],
  ['  V(mutex); V(slots)'],
]

const RENDEZVOUS: readonly Line[] = [
  ['loop'],
  [' select'],
  ['  when not full =>'],
  ['   accept put', 'put'],
  [' or'],
  ['  when not empty =>'],
  ['   accept take', 'take'],
  [' end select'],
  ['end loop'],
]

export function listingOf(
  notation: string,
  test: 'IF' | 'WHILE',
): { title: string; lines: readonly Line[] } {
  if (notation === 'algol68') return { title: 'Semaphores (Dijkstra)', lines: SEMAPHORES }
  if (notation === 'ada') return { title: 'The buffer task (Ada)', lines: RENDEZVOUS }
  const then = test === 'IF' ? 'THEN' : 'DO'
  return {
    title: 'Monitor (Modula-2+)',
    lines: [
      ['put: LOCK', 'producer needs lock'],
      [`  ${test} full ${then}`],
      ['    Wait(nonFull)', 'Wait(nonFull)'],
      ['  add item', 'put'],
      ['  Signal(nonEmpty)'],
      ['take: LOCK', 'consumer needs lock'],
      [`  ${test} empty ${then}`],
      ['    Wait(nonEmpty)', 'Wait(nonEmpty)'],
      ['  remove item', 'take'],
      ['  Signal(nonFull)'],
    ],
  }
}

const sum = (first: number, count: number): string => `sum ${first}–${first + count - 1}`
const SPLITS = [
  [1, 2048],
  [1, 1024],
  [1025, 1024],
] as const
const edges = SPLITS.flatMap(([first, count]) => [
  { from: sum(first, count), to: sum(first, count / 2), label: 'fork' },
  { from: sum(first, count), to: sum(first + count / 2, count / 2) },
])

export const SUM_TREE: Figure = {
  type: 'graph',
  title: 'The first two splits of a sum of 2,048 numbers',
  nodes: [sum(1, 2048), ...edges.map(({ to }) => to)].map((id) => ({ id })),
  edges,
}
