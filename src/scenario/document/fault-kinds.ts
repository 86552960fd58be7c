/** The faults that a “What if?” map tries. They stand apart from the schema of cases, which a lesson's link does not load. */
export const MACHINE_FAULTS = ['crash', 'reboot', 'isolate'] as const
export const FAULT_KINDS = [...MACHINE_FAULTS, 'lose'] as const
export type FaultKind = (typeof FAULT_KINDS)[number]
