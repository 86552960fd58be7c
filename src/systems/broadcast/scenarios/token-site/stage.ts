import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'ring',
  history: 'right',
  share: 0.5,
  machines: [
    {
      names: ['R*'],
      shape: 'server',
      width: 146,
      colour: 'Token',
      pointsTo: 'Successor',
      inside: [
        { state: 'Token', as: 'token' },
        { state: 'History', as: 'cells', room: 4 },
      ],
      outside: [{ state: 'Membership' }],
    },
  ],
}
