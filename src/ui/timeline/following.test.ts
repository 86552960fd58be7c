import { expect, test } from 'vitest'
import type { AppState } from '../store/app-state.ts'
import { Following } from './following.ts'

test('a mark of the other run is looked at when it happened there', () => {
  const brought: number[] = []
  const following = new Following({ follows: true, bring: (time) => void brought.push(time) })
  const run = (ns: number) => ({ trace: { length: 9, time: () => ns } })
  const state = { cursor: { time: 5 }, playing: false, run: run(10), other: run(20) }
  const look = (selection: object | null) =>
    following.look({ ...state, selection } as unknown as AppState)
  const mark = { entity: 'A', record: 3, comparedRun: 2 }
  for (const selection of [null, mark, mark, { entity: 'A', record: 3 }]) look(selection)
  expect(brought).toEqual([5, 20, 10])
})
