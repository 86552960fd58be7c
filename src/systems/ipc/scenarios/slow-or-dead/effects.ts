import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'world',
    'dead-before',
    [falls('executions')],
    'S crashes before the job takes effect. A hears only silence, and cannot tell how far the job got.',
  ),
  whenSet(
    'world',
    'dead-after',
    [
      differs('detectionMs'),
      metricIs('executions', '=', 1),
      metricIs('clientOutcomeState', '=', 'maybe-executed'),
    ],
    'The job takes effect before S crashes, but no reply is sent. A hears only silence, and cannot tell how far the job got.',
  ),
  whenSet(
    'world',
    'slow',
    [differs('clientOutcomeState'), metricIs('clientOutcomeState', '=', 'executed')],
    'S stays up and keeps showing that it is alive, so A waits until the reply comes.',
  ),
  whenSet(
    'world',
    'slow',
    [rises('falseSuspicions'), is('liveness', 'bare-timeout')],
    'S is alive but silent while it works. A timeout cannot tell that from a crash.',
  ),
  whenSet(
    'world',
    'client-dies',
    [rises('orphanCpuMs')],
    'A’s reboot erases its call, but S does not know that yet. It goes on working for nobody: the job is an orphan.',
  ),
  whenSet(
    'liveness',
    'reply-pending',
    [falls('falseSuspicions')],
    'S’s kernel answers each retransmission with REPLY-PENDING, which resets A’s count of retries. A waits as long as S is alive.',
  ),
  whenSet(
    'liveness',
    'probe',
    [falls('falseSuspicions')],
    'A sends ENQUIRE, and S’s kernel answers ALIVE while the job runs. A waits as long as S is alive.',
  ),
  whenSet(
    'liveness',
    'bare-timeout',
    [rises('falseSuspicions')],
    'S says nothing while it works, so A cannot tell a slow server from a dead one. It gives up after its last retry.',
  ),
  whenSet(
    'liveness',
    'probe',
    [
      rises('detectionMs'),
      metricIs('falseSuspicions', '=', 0),
      before(metricIs('falseSuspicions', '=', 0)),
    ],
    'Probes go out at longer intervals than retransmissions, so A takes longer to notice that S has stopped answering.',
  ),
  whenLowered(
    'serviceMs',
    [
      falls('falseSuspicions'),
      metricIs('clientOutcomeState', '=', 'executed'),
      is('liveness', 'bare-timeout'),
    ],
    'The reply now arrives before A has used up its retries, so A never suspects S.',
  ),
  whenRaised(
    'serviceMs',
    [rises('falseSuspicions'), is('world', 'slow'), is('liveness', 'bare-timeout')],
    'The job now outlasts all of A’s retries, and A takes the silence for a crash.',
  ),
  whenChanged(
    'serviceMs',
    [follows('replyPendingFrames')],
    'S’s kernel answers every retransmission with REPLY-PENDING while the job runs, so the longer the job, the more of them it sends.',
  ),
  whenChanged(
    'serviceMs',
    [follows('orphanCpuMs'), is('orphanExtermination', 'off')],
    'Nothing stops an orphan, so it uses S’s processor for all that remains of the job.',
  ),
  whenRaised(
    'retriesMax',
    [falls('falseSuspicions'), metricIs('clientOutcomeState', '=', 'executed')],
    'A now retries for longer than the job takes, so the reply arrives before A gives up.',
  ),
  whenChanged(
    'retriesMax',
    [follows('detectionMs')],
    'A gives up only when all of its retries have gone unanswered, so each further retry delays the suspicion by one timeout.',
  ),
  whenChanged(
    'retriesMax',
    [
      stays('falseSuspicions'),
      isNot('liveness', 'bare-timeout'),
      is('world', 'slow'),
      metricIs('clientOutcomeState', '=', 'executed'),
    ],
    'Only unanswered retries count. S’s kernel answers while the job runs, so A does not reach the limit.',
  ),
  whenSet(
    'orphanExtermination',
    'on',
    [falls('orphanCpuMs')],
    'A’s first packet after its restart carries a higher boot number. S sees it, and kills the job that nobody waits for.',
  ),
  whenSet(
    'orphanExtermination',
    'off',
    [breaks('no-orphans')],
    'S lets the old job run to its end although nobody waits for it, and A’s new request waits behind it.',
  ),
]
