import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.32,
  machines: [
    {
      names: ['A'],
      shape: 'workstation',
      at: [[0, 0]],
      inside: [{ state: 'role' }],
      colour: 'role',
    },
    {
      names: ['G1', 'G2'],
      shape: 'gateway',
      at: [
        [1, 0],
        [3, 0],
      ],
      colour: 'role',
      inside: [{ state: 'role' }],
      outside: [
        { state: 'File packets', as: 'cells', room: 6, width: 240, large: true },
        { state: 'File window', width: 240 },
      ],
    },
    {
      names: ['S'],
      shape: 'server',
      at: [[4, 0]],
      outside: [{ state: 'Executions', label: 'executions:', width: 112 }],
      inside: [{ state: 'role' }],
    },
  ],
}
