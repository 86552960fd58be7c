import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.46,
  machines: [
    {
      names: ['W'],
      label: 'Workstation and its memory',
      shape: 'workstation',
      width: 320,
      colour: 'role',
      inside: [
        { state: 'Access', as: 'lock' },
        { state: 'Buffer', as: 'cells', label: 'Segment', width: 280 },
        { state: 'Beyond', as: 'cells', label: 'The rest', width: 280 },
      ],
    },
    {
      names: ['F'],
      label: 'File server',
      shape: 'server',
      width: 340,
      colour: 'Activity',
      inside: [
        { state: 'Activity', large: true },
        { state: 'File', as: 'cells', room: 4, width: 316 },
      ],
    },
  ],
}
