import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const KEYS = { state: 'Own keys', as: 'list' } as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.48,
  machines: [
    {
      names: ['K'],
      label: 'key service',
      shape: 'server',
      width: 140,
      inside: [{ ...KEYS, room: 2 }],
    },
    {
      names: ['A'],
      label: 'client',
      shape: 'workstation',
      width: 190,
      colour: 'role',
      inside: [KEYS, { state: 'Conversation', as: 'list', room: 2 }],
    },
    {
      names: ['S'],
      label: 'server',
      shape: 'server',
      width: 200,
      colour: 'role',
      inside: [
        KEYS,
        { state: 'Conversation', as: 'list' },
        { state: 'Last number', label: 'last call:' },
        { state: 'Payments', as: 'cells', room: 3, label: 'paid' },
      ],
    },
    {
      names: ['Eve'],
      label: 'attacker',
      shape: 'workstation',
      width: 160,
      inside: [{ state: 'Hears', as: 'list', label: 'hears', large: true }],
    },
  ],
}
