import type { StagePlan } from '../../../../trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.42,
  machines: [
    {
      names: ['A'],
      label: 'Client',
      shape: 'workstation',
      width: 250,
      colour: 'Activity',
      inside: [
        { state: 'Activity', large: true },
        { state: 'Timer', as: 'timer', label: 'timer', width: 210 },
        { state: 'Retries', label: 'Unanswered retries:' },
      ],
    },
    {
      names: ['S'],
      label: 'Server',
      shape: 'server',
      width: 270,
      colour: 'Work',
      inside: [
        { state: 'Work', large: true },
        { state: 'Progress', as: 'progress', label: 'job', width: 230 },
        { state: 'Jobs executed', label: 'Times it took effect:' },
      ],
    },
  ],
}
