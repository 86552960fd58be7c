import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.44,
  machines: [
    {
      names: ['C'],
      shape: 'workstation',
      width: 124,
      inside: [{ state: 'Hint', as: 'list', label: 'client’s hint', large: true }],
    },
    {
      names: ['S*'],
      shape: 'processor',
      width: 210,
      colour: 'Port',
      inside: [
        { state: 'Port', large: true },
        { state: 'Waiting', as: 'cells', room: 3, label: 'queue', large: true },
        { state: 'Taken', label: 'actor:' },
      ],
    },
  ],
}
