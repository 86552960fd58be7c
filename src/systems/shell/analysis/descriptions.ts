/** Describes the records of terminals, commands and replicated files. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { isDeletion } from './deletions.ts'

const quote = (text: string): string =>
  `“${text.replaceAll('\n', '↵').replaceAll('**', '* *').slice(0, 80)}”`

export const descriptions = {
  lineTyped: ({ trace, entity, line }) =>
    `${quote(line)} is **typed** on ${trace.localName(entity)}.`,
  faultTyped: ({ trace, entity, line }) =>
    `The fault ${quote(line)} is **typed** on ${trace.localName(entity)}.`,
  inputAwaited: ({ trace, reader }) => `${processName(trace, reader)} waits for a line of input.`,
  lineDelivered: ({ trace, reader, line }) =>
    `The terminal server sends ${quote(line)} to ${processName(trace, reader)}.`,
  textShown: ({ output }) => `The terminal shows ${quote(output)}.`,
  focusChanged: ({ trace, focus }) => `${processName(trace, focus)} gets the **focus**.`,
  readerWithdrawn: ({ trace, reader }) =>
    `${processName(trace, reader)} does not answer, so the terminal server **keeps the line**.`,
  keyPressed: ({ key }) => `The user presses ${quote(key)}.`,
  keyEchoed: ({ latencyUs }) =>
    latencyUs < 0 ? 'The key is **not echoed**.' : `The key is echoed after ${latencyUs} µs.`,
  lineConsumed: ({ who, line }) => `${who} reads ${quote(line)}.`,
  promptShown: ({ who, directory }) => `${who} is ready, in ${quote(directory)}.`,
  commandBegun: ({ who, line }) => `${who} **runs** ${quote(line)}.`,
  commandEnded: ({ command, status }) => `Command ${command} **ends** with status ${status}.`,
  commandJoined: ({ who, command }) => `${who} works for command ${command}.`,
  taskBegun: ({ who, line }) => `${who} **starts** ${quote(line)}.`,
  taskEnded: ({ who, status }) => `${who} **exits** with status ${status}.`,
  loadReported: ({ trace, manager, load }) =>
    `The run server learns that ${processName(trace, manager)} ${load < 0 ? 'is unreachable' : `has ${count(load, 'program')}`}.`,
  printBegun: ({ who, file }) => `${who} starts printing ${quote(file)}.`,
  printEnded: ({ who }) => `${who} finishes the print job.`,
  quorumReadBegun: ({ who, path }) => `${who} asks a quorum for ${quote(path)}.`,
  quorumReadEnded: ({ version, path }) =>
    `The newest version of ${quote(path)} in the quorum is **${version}**.`,
  changeProposed: ({ who, transaction }) =>
    `${who} tries to commit its changes as **T${transaction}**.`,
  changeReads: ({ version, path }) =>
    `The transaction depends on version ${version} of ${quote(path)}.`,
  changeWrites: ({ trace, index, version, path }) =>
    isDeletion(trace, index)
      ? `The transaction deletes ${quote(path)}, as version ${version}.`
      : `The transaction writes version ${version} of ${quote(path)}.`,
  replicaStored: ({ who, version, path }) =>
    `${who} has ${version < 0 ? 'deleted' : `**version ${version}** of`} ${quote(path)}.`,
  replicaCaughtUp: ({ files }) =>
    `The file server has **caught up** by copying ${count(files, 'file')}.`,
  replicaAssigned: ({ replica, machine }) =>
    `The file server named ${machine} holds ${replica > 0 ? `replica ${replica}` : 'no replica'}.`,
  replicaDamaged: ({ who }) =>
    `${who} finds its **log damaged**, and will not vote until it has caught up.`,
  groupAddressed: ({ who, action, group }) => `${who} runs “group ${action}” for ${group}.`,
  groupAnswered: ({ who, answers }) => `${who} has heard from ${count(answers, 'member')}.`,
  textReceived: ({ who, text }) => `${who} receives “${text}”.`,
  replicaRejoined: ({ who }) => `${who} has repaired its log and **rejoins**.`,
  serversSought: ({ who }) => `${who} queries the file-server group.`,
  hintFailed: ({ trace, server }) =>
    `The hint that names ${processName(trace, server)} is **out of date** and is dropped.`,
  workspaceOpened: ({ depth }) =>
    `The shell **begins** a ${depth > 1 ? 'nested ' : ''}transaction.`,
  workspaceClosed: ({ depth, wasCommitted }) =>
    `The shell’s ${depth > 1 ? 'nested ' : ''}transaction **${wasCommitted ? 'commits' : 'aborts'}**.`,
} satisfies Descriptions
