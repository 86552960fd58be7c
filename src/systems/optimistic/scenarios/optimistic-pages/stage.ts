import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.54,
  links: [
    ['C1', 'F'],
    ['C2', 'F'],
    ['C3', 'F'],
    ['C4', 'F'],
    ['F', 'B'],
  ],
  machines: [
    {
      names: ['C*'],
      shape: 'workstation',
      width: 220,
      colour: 'Outcome',
      at: [
        [0, 0],
        [0, 2],
        [0, 4],
        [0, 6],
      ],
      inside: [
        { state: 'Outcome' },
        { state: 'Read set', as: 'cells', room: 2, label: 'read' },
        { state: 'Write set', as: 'cells', room: 2, label: 'wrote' },
      ],
    },
    {
      names: ['F'],
      label: 'File server',
      shape: 'processor',
      width: 136,
      at: [[10.5, 1]],
      inside: [{ state: 'Newest', as: 'list', room: 4, label: 'newest version' }],
    },
    {
      names: ['B'],
      label: 'Block server',
      shape: 'server',
      width: 104,
      at: [[21, 1]],
      inside: [{ state: 'Chain', as: 'list', room: 3, label: 'versions' }],
    },
  ],
}
