import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.47,
  machines: [
    {
      names: ['R*'],
      shape: 'server',
      width: 180,
      inside: [
        { state: 'Value', label: 'x =', large: true },
        { state: 'Updates', as: 'cells', room: 5 },
        { state: 'Waiting', label: 'holds back' },
      ],
      outside: [{ state: 'role', large: true }],
    },
  ],
}
