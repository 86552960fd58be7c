import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.57,
  links: [
    ['E1', 'D1'],
    ['E2', 'D1'],
    ['D1', 'D1 disk'],
    ['D2', 'D2 disk'],
  ],
  machines: [
    {
      names: ['E*'],
      shape: 'workstation',
      width: 130,
      at: [
        [0, 0],
        [2, 0],
        [0, 2],
        [2, 2],
      ],
      inside: [{ state: 'role' }, { state: 'Edit' }],
    },
    {
      names: ['D*'],
      shape: 'processor',
      width: 160,
      at: [
        [1, 0],
        [3, 0],
      ],
      inside: [{ state: 'role' }, { state: 'Memory', as: 'cells', large: true }],
    },
    {
      names: ['D*'],
      part: 'disk',
      shape: 'server',
      width: 300,
      at: [
        [1, 1],
        [3, 1],
      ],
      colour: 'Directory block',
      inside: [
        { state: 'Commit block', as: 'cells', label: 'commit block' },
        { state: 'Directory block', as: 'cells', label: 'directory block' },
      ],
    },
    {
      names: ['F*'],
      background: true,
      shape: 'server',
      width: 160,
      at: [
        [0, 1],
        [2, 1],
      ],
      inside: [{ state: 'role' }, { state: 'Files', as: 'cells', room: 4 }],
    },
    {
      names: ['R*'],
      label: 'Readers',
      shape: 'workstation',
      width: 130,
      background: true,
      inside: [{ state: 'status' }],
    },
  ],
}
