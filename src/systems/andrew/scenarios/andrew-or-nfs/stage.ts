import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const FILE = [{ state: 'role' }, { state: 'Place' }, { state: 'Version', large: true }]
const CLIENT = {
  shape: 'workstation',
  width: 150,
  colour: 'Version',
  inside: FILE,
  outside: [{ state: 'status' }],
} as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.38,
  machines: [
    { ...CLIENT, names: ['R'] },
    { names: ['Q*'], shape: 'workstation', label: 'Readers', crowd: [110, 110] },
    {
      names: ['S'],
      shape: 'server',
      width: 150,
      colour: 'Version',
      inside: FILE,
      side: 'right',
      outside: [{ state: 'Callbacks', as: 'list', label: 'Callbacks', room: 3, width: 96 }],
    },
    { ...CLIENT, names: ['E'] },
    { names: ['W*'], shape: 'workstation', label: 'Benchmark', crowd: [84, 84], optional: true },
  ],
}
