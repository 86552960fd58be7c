import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'build',
    'monolithic',
    [breaks('fault-isolation')],
    'The file service is part of the kernel, and nothing protects a kernel from its own parts. Its failure halts every service.',
  ),
  whenSet(
    'build',
    ['microkernel', 'hosted'],
    [rises('processesAlive')],
    'The file service has an address space of its own, so its failure leaves the other services running.',
  ),
  whenSet(
    'build',
    'hosted',
    [rises('invocationMs')],
    'Unix knows nothing of remote calls, so daemons relay every message through pipes. Each leg costs copies, system calls and a context switch.',
  ),
  whenSet(
    'build',
    ['microkernel', 'monolithic'],
    [falls('invocationMs'), before(is('build', 'hosted'))],
    'The kernel itself carries the remote call, so the daemons, their pipes and their context switches are gone.',
  ),
  whenSet(
    'build',
    'monolithic',
    [falls('contextSwitches'), before(is('build', 'microkernel'))],
    'The file service runs inside the kernel, which saves the context switch to a server process.',
  ),
  whenSet(
    'build',
    'microkernel',
    [rises('contextSwitches'), before(is('build', 'monolithic'))],
    'The file service is a process of its own, so each request costs a further context switch.',
  ),
  whenChanged(
    'layersRemoved',
    [opposes('invocationMs')],
    'Every message between the daemons pays for each of these layers, so removing one saves its cost on every leg of the call.',
  ),
  whenChanged(
    'layersRemoved',
    [stays('invocationMs'), isNot('build', 'hosted')],
    'Only the hosted system has these layers, and this run uses a kernel of its own.',
  ),
  whenChanged(
    'slowDaemonMs',
    [follows('invocationMs')],
    'The daemons relay a request one after another, so a delay in any of them adds to every read.',
  ),
  whenChanged(
    'slowDaemonMs',
    [stays('invocationMs'), isNot('build', 'hosted')],
    'Only the hosted system has daemons, and this run uses a kernel of its own.',
  ),
]
