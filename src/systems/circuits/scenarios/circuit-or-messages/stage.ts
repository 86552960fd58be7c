import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.4,
  machines: [
    {
      names: ['A'],
      shape: 'workstation',
      width: 330,
      colour: 'role',
      inside: [
        { state: 'status', large: true },
        { state: 'Packets', as: 'cells', label: 'Packets', room: 7, vacant: false, width: 300 },
        { state: 'Window' },
      ],
    },
    {
      names: ['B'],
      shape: 'server',
      width: 330,
      colour: 'role',
      inside: [
        { state: 'status', large: true },
        { state: 'Reserved', as: 'cells', label: 'Buffers', room: 8, width: 306, vacant: false },
        { state: 'Reservation' },
      ],
    },
  ],
}
