import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.4,
  machines: [
    {
      names: ['A'],
      shape: 'workstation',
      width: 210,
      colour: 'Activity',
      inside: [
        { state: 'Activity', large: true },
        { state: 'Result', label: 'Last result', large: true },
        { state: 'Timer', as: 'timer', label: 'timer', width: 180 },
      ],
    },
    {
      names: ['S'],
      shape: 'processor',
      width: 320,
      side: 'right',
      outside: [{ state: 'Executions', large: true, room: 2, width: 145 }],
      colour: 'Activity',
      inside: [
        { state: 'Balance', label: 'Balance', large: true },
        { state: 'Duplicate filter', as: 'cells', label: 'Duplicate filter', width: 290 },
        { state: 'On disk', label: 'On disk:' },
      ],
    },
  ],
}
