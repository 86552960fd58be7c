import {
  type Effect,
  follows,
  measured,
  whenChanged,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenChanged(
    'protocolMicros',
    [measured('nullRpcMs'), follows('protocolMs')],
    'The request and the reply each pass through the protocol code, and nothing overlaps with it. The call’s time changes by twice the difference.',
  ),
  whenChanged(
    'schedulingMicros',
    [measured('nullRpcMs'), follows('schedulingMs')],
    'A call wakes two processes, first the server and then the client. Its time changes by twice the difference.',
  ),
  whenChanged(
    'hardwareMicros',
    [measured('nullRpcMs'), follows('hardwareMs')],
    'The request and the reply each cross the network once. The time for protocol and scheduling stays, however fast the hardware is.',
  ),
  whenChanged(
    'mips',
    [follows('instructionsInBudget')],
    'The protocol’s time is a fixed budget here, so the call takes as long as before. The faster the processor, the more instructions fit into that budget.',
  ),
]
