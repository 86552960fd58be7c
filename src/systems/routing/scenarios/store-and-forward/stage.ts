import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const GATEWAY = {
  shape: 'gateway',
  width: 100,
  colour: 'role',
  inside: [{ state: 'Route' }],
  side: 'above',
  outside: [{ state: 'Entry', as: 'cells', width: 70 }],
} as const

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.44,
  machines: [
    {
      names: ['A', 'B'],
      shape: 'workstation',
      width: 100,
      colour: 'role',
      at: [
        [0, 1],
        [4, 1],
      ],
      inside: [{ state: 'Network', label: 'network' }],
    },
    {
      ...GATEWAY,
      names: ['GA', 'GB', 'D1', 'D2'],
      at: [
        [0, 0],
        [4, 0],
        [1, 1],
        [2, 1],
      ],
    },
    // A path of more than four lines continues beyond GB's column, and returns to it.
    {
      ...GATEWAY,
      names: ['G*'],
      at: [
        [1, 0],
        [2, 0],
        [3, 0],
        [3, 1],
        [3, 2],
        [5, 2],
        [5, 0],
      ],
    },
  ],
}
