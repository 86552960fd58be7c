/** What a handout prints in place of a system's interactive panel. */
export { transcript as panelText } from '../../systems/shell/analysis/transcript.ts'
