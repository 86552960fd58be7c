import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.38,
  machines: [
    {
      names: ['*1'],
      label: 'Client',
      shape: 'workstation',
      width: 230,
      inside: [{ state: 'status' }, { state: 'Packets', large: true }],
    },
    {
      names: ['*'],
      label: 'Server',
      shape: 'processor',
      width: 190,
      colour: 'role',
      inside: [{ state: 'Saved', as: 'list', label: 'Saved reply', width: 150 }],
    },
  ],
}
