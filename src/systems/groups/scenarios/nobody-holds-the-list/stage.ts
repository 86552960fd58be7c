import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const HOST = {
  shape: 'workstation',
  width: 146,
  colour: 'role',
  inside: [{ state: 'Table', as: 'list', room: 2, label: 'kernel’s table' }],
} as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.48,
  groups: ['*'],
  machines: [
    {
      ...HOST,
      names: ['A'],
      side: 'left',
      outside: [
        { state: 'Founder’s list', as: 'list', room: 3, label: 'founder’s list', width: 134 },
      ],
    },
    { ...HOST, names: ['*'] },
  ],
}
