import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.38,
  groups: ['Process group'],
  machines: [
    {
      names: ['A'],
      shape: 'workstation',
      width: 116,
      inside: [
        { state: 'Frames', large: true },
        { state: 'Replies', label: 'replies:' },
      ],
    },
    { names: ['M*'], shape: 'server', width: 86, inside: [{ state: 'status' }] },
    {
      names: ['*'],
      label: 'Bystanders',
      shape: 'workstation',
      width: 96,
      inside: [{ state: 'status' }],
    },
  ],
}
