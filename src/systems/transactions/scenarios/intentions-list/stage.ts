import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const PAGES = { as: 'cells', room: 2, large: true } as const

export const stage: StagePlan = {
  layout: 'graph',
  history: 'right',
  share: 0.45,
  links: [
    ['Client', 'F'],
    ['F', 'F stable storage'],
  ],
  machines: [
    {
      names: ['Client'],
      shape: 'workstation',
      width: 130,
      at: [[0, 0]],
      inside: [{ state: 'Outcome' }],
    },
    {
      names: ['F'],
      shape: 'processor',
      width: 130,
      at: [[0, 10]],
      inside: [{ state: 'role' }, { state: 'status' }],
    },
    {
      names: ['F'],
      part: 'stable storage',
      shape: 'server',
      width: 370,
      at: [[0, 22]],
      colour: 'Total',
      inside: [
        { ...PAGES, state: 'List', label: 'List' },
        { ...PAGES, state: 'Flag', label: 'Flag', room: 1 },
        { ...PAGES, state: 'Accounts', label: 'Accounts' },
        { state: 'Total', label: 'Total:', large: true },
      ],
    },
  ],
}
