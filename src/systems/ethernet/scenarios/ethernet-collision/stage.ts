import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.36,
  machines: [
    {
      names: ['S*'],
      shape: 'workstation',
      width: 210,
      colour: 'role',
      inside: [
        { state: 'status', large: true },
        { state: 'Attempt', label: 'Attempt' },
        { state: 'Backoff slots', label: 'Backoff:' },
      ],
    },
  ],
}
