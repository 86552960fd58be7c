/** The runs and the event that the lesson and its rules both use. */
import { fault } from '../../../../scenario/document/authoring/shorthand.ts'

/** S2, the leader of term 1, is cut off until S4 has won term 2. */
export const PARTITION = {
  seed: 92,
  interventions: [fault(300, 'isolate', 'S2'), fault(510, 'heal', 'cable')],
}
/** S2 and S3 are candidates in term 1, and only two other servers can vote. */
export const SPLIT = { seed: 602, interventions: [fault(1, 'crash', 'S5')] }
/** With this seed S2 and S4 are candidates in term 1. */
export const RIVALS = 2317
/** S3 restarts between their requests. */
export const VOTER_RESTARTS = { seed: RIVALS, interventions: [fault(177, 'reboot', 'S3')] }
export const LAST_ELECTED = {
  kind: 'change:text',
  entity: '*/role',
  where: { after: 'leader' },
  nth: -1,
}
