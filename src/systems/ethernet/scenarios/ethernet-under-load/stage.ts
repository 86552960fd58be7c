import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.36,
  machines: [
    {
      names: ['S1', 'S2', 'S3', 'S4'],
      shape: 'workstation',
      width: 116,
      inside: [{ state: 'status' }, { state: 'Range', label: 'range' }],
    },
    { names: ['S*'], label: 'The others', shape: 'workstation', crowd: [80, 58] },
  ],
}
