import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.38,
  machines: [
    {
      names: ['A'],
      shape: 'workstation',
      width: 250,
      side: 'right',
      outside: [{ state: 'Boot', label: 'boot', large: true, width: 90 }],
      colour: 'Activity',
      inside: [
        { state: 'Activity', large: true },
        { state: 'Timer', as: 'timer', label: 'timer', width: 210 },
        { state: 'Retries', label: 'Unanswered retries:' },
      ],
    },
    {
      names: ['S'],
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
