import type { MachineSet, StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const STATUS_AND_LOG = [{ state: 'status' }, { state: 'Log', as: 'cells', label: 'Log' }] as const

const server = (label: string, booked: string, ...names: string[]): MachineSet => ({
  names,
  label,
  shape: 'server',
  width: 146,
  inside: STATUS_AND_LOG,
  outside: [
    { state: 'Lock', as: 'lock' },
    { state: 'Booked', as: 'list', label: booked },
  ],
})

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.5,
  machines: [
    {
      names: ['W'],
      label: 'Client',
      shape: 'workstation',
      width: 140,
      inside: STATUS_AND_LOG,
    },
    server('Airline', 'seats booked', 'A'),
    server('Hotel', 'rooms booked', 'B'),
    server('Hotel', 'rooms booked', 'C'),
    server('Car hire', 'cars booked', 'D'),
  ],
}
