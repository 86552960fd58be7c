import { expect, it } from 'vitest'
import { ACTION_TABLE, episodesOf, isRepair, repairOf } from './actions.ts'
import type { ActionName } from './outcomes.ts'

const act = (action: ActionName, target: string) => ({ time: 0, action, target })

it('labels exactly the actions that repair a fault', () => {
  const names = Object.keys(ACTION_TABLE) as ActionName[]
  expect(names.filter(isRepair)).toEqual(['reboot', 'heal', 'reconnect', 'replace'])
  expect(names.filter((name) => ACTION_TABLE[name].repairLabel)).toEqual(names.filter(isRepair))
})

it('aims a repair at the target of its fault, or at the cable after an isolation', () => {
  expect(repairOf(act('halt', 'A'), 0)).toEqual(act('reboot', 'A'))
  expect(repairOf(act('isolate', 'A,B'), 0)).toEqual(act('heal', 'cable'))
  expect(repairOf(act('lose', '*'), 0)).toBeNull()
})

it('joins each fault with its own repair', () => {
  const faults = [act('crash', 'A'), act('isolate', 'B'), act('slow', 'B'), act('crash', 'C')]
  const ends = [act('reboot', 'C'), act('heal', 'cable'), act('slow', 'B')]
  expect(episodesOf([...faults, ...ends]).map(([, end]) => end)).toEqual([
    undefined,
    ends[1],
    ends[2],
    ends[0],
  ])
})
