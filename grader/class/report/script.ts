/**
 * The script of each page. It sorts tables by a column, filters students by name, and puts the path of the results
 * folder into replay commands. Pages also work without it.
 */
export const SCRIPT = `
for (const head of document.querySelectorAll('table.sorted thead th')) {
  const button = document.createElement('button');
  button.append(...head.childNodes);
  head.append(button);
  button.addEventListener('click', () => {
    const down = head.getAttribute('aria-sort') === 'descending';
    for (const other of head.parentNode.children) other.removeAttribute('aria-sort');
    head.setAttribute('aria-sort', down ? 'ascending' : 'descending');
    const body = head.closest('table').tBodies[0];
    const key = (row) => row.cells[head.cellIndex].textContent.trim();
    const rows = [...body.rows].sort((a, b) => {
      const order = key(a).localeCompare(key(b), undefined, { numeric: true });
      return down ? order : -order;
    });
    body.append(...rows);
  });
}
const where = document.querySelector('#where');
if (where !== null && location.protocol === 'file:' && location.host === '') {
  const path = decodeURIComponent(new URL('../..', location).pathname).replace(/^\\/(?=\\w:)/, '');
  const quoted = (word) => /^[\\w./:-]+$/.test(word) ? word : "'" + word.replaceAll("'", "'\\\\''") + "'";
  const command = /(?<=^ *npx raft-lab grade )(?='?submissions\\/)/gm;
  for (const report of document.querySelectorAll('section pre')) {
    report.textContent = report.textContent.replace(command, () => quoted(path));
  }
  where.hidden = true;
}
const search = document.querySelector('#search');
if (search !== null) {
  search.hidden = false;
  const map = document.querySelector('table.map');
  search.querySelector('input').addEventListener('input', ({ target }) => {
    const wanted = target.value.trim().toLowerCase();
    const isWanted = (text) => text.toLowerCase().includes(wanted);
    for (const row of document.querySelectorAll('#grades tbody tr')) {
      row.hidden = !isWanted(row.cells[0].textContent);
    }
    if (map === null) return;
    const names = [...map.tHead.rows[0].cells].map((cell) => cell.textContent);
    for (const row of map.rows) {
      for (const cell of row.cells) {
        if (cell.cellIndex > 1) cell.hidden = !isWanted(names[cell.cellIndex]);
      }
    }
  });
}
`;
