import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'tiers',
  namesNetwork: true,
  history: 'right',
  share: 0.6,
  machines: [
    { names: ['A', 'B'], shape: 'workstation', colour: 'role', inside: [{ state: 'role' }] },
    {
      names: ['S*'],
      tier: 1,
      shape: 'server',
      width: 76,
      sets: 'latest-quorums',
      inside: [{ state: 'Disk', as: 'cells', large: true }],
    },
  ],
}
