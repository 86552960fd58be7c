import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const FILE = [{ state: 'Place' }, { state: 'Version', large: true }]

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.38,
  machines: [
    {
      names: ['F'],
      shape: 'server',
      width: 140,
      colour: 'Version',
      inside: FILE,
      side: 'left',
      outside: [{ state: 'Callback table', as: 'list', label: 'Callbacks', room: 3, width: 96 }],
    },
    {
      names: ['W*'],
      shape: 'workstation',
      width: 150,
      colour: 'Version',
      inside: [...FILE, { state: 'Promise', as: 'token' }],
      outside: [{ state: 'Open', label: 'open:' }],
    },
  ],
}
