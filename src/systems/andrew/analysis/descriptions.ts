import type { Described, Descriptions } from '../../../analysis/wording/descriptions.ts'
import { literal } from '../../../analysis/wording/marks.ts'
import { processName } from '../../../analysis/wording/names.ts'

/** A sentence about a process and a path. */
export const aboutPath =
  (verb: string) =>
  ({ trace, entity, path }: Described & { readonly path: string }): string =>
    `${processName(trace, entity)} ${verb} ${path}.`

export const descriptions = {
  fileCallBegun: aboutPath('starts a call on'),
  fileCallAsked: ({ who, request }) => `${who} starts **${literal(request)}**.`,
  fileCallEnded: ({ who, isSuccess, detail }) =>
    `${who} ${isSuccess ? 'completes its call on' : '**reports an error**:'} ${detail}.`,
  contentsRead: aboutPath('**has read**'),
  contentsWriting: aboutPath('starts writing'),
  contentsWritten: aboutPath('**has written**'),
  vnodeStored: aboutPath('**commits** an update of'),
  fileServerCalled: ({ who, call, bytes }) =>
    `${who} completes a server call (${call}, ${bytes} bytes of data).`,
  callbackGranted: aboutPath('**grants a callback** on'),
  callbackBroken: aboutPath('**has broken a callback** on'),
  callbackDelayed: aboutPath('**cannot deliver** a callback break for'),
  callbackExpired: aboutPath('drops an **expired callback** on'),
  restartNoticed: ({ who }) => `${who} learns of the server’s **restart**.`,
  benchmarkPhase: ({ who, phase }) => `The benchmark of ${who}: **${phase}**.`,
} satisfies Descriptions
