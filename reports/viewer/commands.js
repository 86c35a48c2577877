/// <reference path="dom.js" />
/// <reference path="run.js" />
// commands.js - the commands that replay a run, and that print the events before the selected one.

/** @param {string} word */
const shellQuoted = word => /^[\w./@%+=:,-]+$/.test(word) ? word : `'${word.replaceAll('\'', '\'\\\'\'')}'`;

/**
 * A shrunk run that was not saved has no file, so it offers the commands of its original.
 * @param {Run} run @param {number} step @param {Run} original
 */
function showCommands(run, step, original) {
  const isOwn = Boolean(run.about.replay), { replay, directory } = (run.about.role === 'shrunk' && !isOwn ? original : run).about;
  byId('commands').hidden = !replay;
  if (!replay) return;
  const command = directory ? `cd ${shellQuoted(directory)} && ${replay}` : replay;
  // Faults before the first step have the number 0, and the trace of step 1 includes them.
  const commands = [['Replay', command], ['Trace', `${command} --trace --last 20${isOwn ? ` --until ${Math.max(1, step)}` : ''}`]];
  byId('commands').replaceChildren(make('h2', {}, isOwn ? 'Reproduce' : 'Reproduce the original run'), ...commands.map(([name, text]) => {
    const button = make('button', { type: 'button', 'aria-label': `Copy: ${name}`, onclick: () => copyText(button, text) }, 'Copy');
    return make('div', { class: 'command' }, make('span', {}, name), make('code', {}, text), button);
  }));
}
