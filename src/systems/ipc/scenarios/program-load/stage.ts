import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.4,
  machines: [
    {
      names: ['W'],
      label: 'Workstation',
      shape: 'workstation',
      width: 370,
      colour: 'role',
      inside: [
        { state: 'Memory', as: 'cells', label: 'Memory', room: 8, width: 346 },
        { state: 'Loaded', large: true },
      ],
    },
    {
      names: ['F'],
      label: 'File server',
      shape: 'server',
      width: 370,
      colour: 'role',
      inside: [
        { state: 'Program', as: 'cells', label: 'Program', room: 8, width: 346 },
        { state: 'Window', large: true },
      ],
    },
  ],
}
