import type { StagePlan } from '../../../../trace/stage-plan.ts'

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
        { state: 'Packets', as: 'cells', label: 'Packets', room: 7, width: 300 },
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
        { state: 'Reserved', as: 'cells', room: 8, width: 270 },
        { state: 'Buffers', label: 'Buffers reserved:' },
      ],
    },
  ],
}
