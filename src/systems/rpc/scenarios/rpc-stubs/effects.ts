import {
  before,
  breaks,
  differs,
  type Effect,
  measured,
  repairs,
  rises,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'conversion',
    'off',
    [measured('remoteResultState'), breaks('round-trip')],
    'A stores the least significant byte first, and S the most significant. Without conversion, S reads the same bytes as other numbers.',
  ),
  whenSet(
    'conversion',
    'on',
    [repairs('round-trip')],
    'The stubs put every integer into one agreed byte order, so S reads the values that A sent.',
  ),
  whenSet(
    'passing',
    'copy',
    [differs('remoteResultState'), metricIs('remoteResultState', '=', 'differs-from-local')],
    'S swaps its own copies, and only the sum comes back. The caller’s variables keep their old values.',
  ),
  whenSet(
    'passing',
    'reference',
    [differs('remoteResultState'), metricIs('remoteResultState', '=', 'reference-refused')],
    'A reference is an address in A’s memory, which means nothing on S. The stub refuses to send it.',
  ),
  whenSet(
    'passing',
    'copy-restore',
    [differs('remoteResultState'), metricIs('remoteResultState', '=', 'same-as-local')],
    'The stub sends the values, and copies the results back into the caller’s variables. That imitates passing by reference.',
  ),
  whenSet(
    'aliased',
    'yes',
    [
      differs('remoteResultState'),
      metricIs('remoteResultState', '=', 'differs-from-local'),
      is('passing', 'copy-restore'),
    ],
    'In a local call, a and b would be one variable. On S they are separate copies, so a change to one is not seen through the other.',
  ),
  whenSet(
    'aliased',
    'no',
    [differs('remoteResultState'), metricIs('remoteResultState', '=', 'same-as-local')],
    'With two different variables, working on copies and copying them back gives the same result as a local call.',
  ),
  whenSet(
    'exported',
    'changed',
    [differs('remoteResultState'), metricIs('remoteResultState', '=', 'wrong-interface')],
    'BIND carries a hash of the signature that A was compiled for. It no longer matches S’s, so S refuses instead of misreading the arguments.',
  ),
  whenSet(
    'exported',
    'same',
    [differs('remoteResultState'), before(metricIs('remoteResultState', '=', 'wrong-interface'))],
    'The hash of the signature in BIND matches S’s, so S accepts the binding.',
  ),
  whenSet(
    'bindingCheck',
    'off',
    [breaks('binding-current')],
    'S ignores the old exporter id, and executes a call that was bound before its reboot. It cannot know whether it has run that call before.',
  ),
  whenSet(
    'bindingCheck',
    'on',
    [rises('staleBindingsRefused')],
    'The call carries the exporter id from before the reboot. S cannot know whether it has run this call already, so it refuses.',
  ),
]
