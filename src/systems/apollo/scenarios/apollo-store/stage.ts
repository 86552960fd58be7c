import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const PAGES = { as: 'list', room: 5 } as const
const CLIENT = {
  shape: 'workstation',
  width: 170,
  inside: [
    { ...PAGES, state: 'Addresses', label: 'address space' },
    { state: 'Version', label: 'copy of' },
    { state: 'Counter', label: 'counter', large: true },
  ],
} as const

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.54,
  links: [
    ['A', 'C'],
    ['B', 'C'],
  ],
  machines: [
    {
      ...CLIENT,
      names: ['A', 'B'],
      at: [
        [0, 0],
        [2, 0],
      ],
    },
    {
      names: ['C'],
      shape: 'server',
      width: 176,
      at: [[1, 0]],
      inside: [
        { ...PAGES, state: 'Pages', label: 'object on disk' },
        { state: 'Object', large: true },
        { state: 'Locks', as: 'lock' },
      ],
    },
  ],
}
