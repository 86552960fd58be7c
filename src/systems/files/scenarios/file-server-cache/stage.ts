import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.5,
  links: [
    ['F', 'F disk'],
    ['F disk', 'F'],
  ],
  machines: [
    {
      names: ['F'],
      shape: 'processor',
      width: 580,
      inside: [
        { state: 'Cache size' },
        { state: 'Blocks', as: 'cells', room: 12 },
        { state: 'At risk' },
      ],
    },
    {
      names: ['F'],
      part: 'disk',
      shape: 'server',
      width: 150,
      colour: 'Disk activity',
      inside: [{ state: 'Disk activity' }, { state: 'Saved block' }],
    },
    {
      names: ['C*', 'S'],
      shape: 'workstation',
      tier: 1,
      width: 216,
      colour: 'Duration',
      inside: [{ state: 'Duration', large: true }],
    },
  ],
}
