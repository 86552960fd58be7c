import {
  type Effect,
  falls,
  follows,
  measured,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenLowered(
    'workstations',
    [measured('scriptMs'), falls('commandsRun')],
    'The lesson types one of its commands on W2, which no longer exists. The others need no second workstation.',
  ),
  whenRaised(
    'workstations',
    [stays('commandsRun'), stays('scriptMs')],
    'An idle workstation costs almost nothing: the files and the processors belong to the system, and not to any workstation.',
  ),
  whenRaised(
    'pool',
    [stays('scriptMs')],
    'With -j4, make runs at most four compilers at once. Further processors only stand idle.',
  ),
  whenChanged(
    'fileServers',
    [follows('scriptMs')],
    'Each file server keeps a copy of every file of its site, so a write and its commit involve every server that can be reached. A majority of them must answer.',
  ),
  whenChanged(
    'fanOut',
    [stays('scriptMs')],
    'In parallel, the file servers write their logs at the same time, so each commit ends sooner. But commits are only a small part of a build.',
  ),
  whenSet(
    'otherUsers',
    'brief',
    [falls('commandsRun')],
    'Simulated users take the place of the lesson’s commands. Their commands are counted apart from yours.',
  ),
  whenSet(
    'serverCrash',
    'off',
    [falls('scriptMs')],
    'F1 keeps running, so no compiler has to wait for it in vain.',
  ),
  whenSet(
    'serverCrash',
    'on',
    [rises('scriptMs')],
    'F1 crashes during the build. Its silence is noticed only by a timeout, which takes time.',
  ),
  whenSet(
    'tour',
    'off',
    [falls('commandsRun')],
    'The lesson types no commands, so the system waits for yours.',
  ),
  whenSet(
    'tour',
    'on',
    [rises('commandsRun')],
    'The lesson types its own commands until you type one.',
  ),
]
