// Measures what the browser has laid out.

const panels = () => [...document.querySelectorAll('[data-panel]')];
const nextFrame = () => new Promise(requestAnimationFrame);
const box = element => element.getBoundingClientRect();

/** Waits until each panel has content, and nothing moves any more. */
export async function drawn() {
  const hasContent = panel => panel.querySelector('[data-error], [data-text], [role=gridcell], .uplot canvas');
  let before;
  for (;;) {
    await nextFrame();
    await nextFrame();
    await document.fonts.ready;
    const now = document.body.innerHTML;
    if (now === before && panels().every(hasContent)) {
      return;
    }
    before = now;
  }
}

/** Returns a sentence for each panel that was not drawn, each table that hides columns, and each text that is cut. */
export function faults() {
  return panels().flatMap(panel => {
    const error = panel.querySelector('[data-error]');
    const grid = panel.querySelector('[role=grid]');
    const found = error ? [`cannot be drawn: ${error.textContent}`] : grid ? faultsOfTable(grid, JSON.parse(panel.dataset.sentences)) : [];
    const title = panel.querySelector('h2');
    if (title && (title.scrollWidth > title.clientWidth || isCut(title))) {
      found.push('cuts its title');
    }
    if ([...panel.querySelectorAll('[data-color]')].some(overflows)) {
      found.push('cuts a tile');
    }
    return found.map(fault => `${panel.dataset.panel}: ${fault}`);
  });
}

/** @param sentences the columns that take the rest of the width, and may be cut */
function faultsOfTable(grid, sentences) {
  const found = new Set(grid.scrollWidth > grid.offsetWidth + 1 ? ['hides columns'] : []);
  for (const cell of grid.querySelectorAll('[role=columnheader], [role=gridcell]')) {
    const column = grid.querySelector(`[role=columnheader][aria-colindex="${cell.ariaColIndex}"]`).textContent;
    if (isCut(cell) && !sentences.includes(column)) {
      found.add(`cuts the column ${column}`);
    }
  }
  return [...found];
}

function isCut(cell) {
  const texts = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    range.selectNode(texts.currentNode);
    for (let around = texts.currentNode.parentElement; around !== cell.parentElement; around = around.parentElement) {
      if (!fits(box(range), box(around))) {
        return true;
      }
    }
  }
  return false;
}

/** Large digits are higher than their line, so only the tile's own edges count. */
function overflows(tile) {
  const content = document.createRange();
  content.selectNodeContents(tile);
  return !fits(box(content), box(tile));
}

const fits = (inner, outer) =>
  [inner.left - outer.left, outer.right - inner.right, inner.top - outer.top, outer.bottom - inner.bottom].every(room => room > -0.5);

/** Returns the colour of each tile and bar, by its text. */
export const colors = () => Object.fromEntries([...document.querySelectorAll('[data-color]')].map(({ dataset }) => [dataset.text, dataset.color]));

/** Returns the size of each graph's plot and the content of its legend, by the graph's title. */
export function graphs() {
  const graph = panel => ({
    width: box(panel.querySelector('.u-over')).width / box(panel).width,
    heightPixels: box(panel.querySelector('.u-over')).height,
    lastColumn: [...panel.querySelectorAll('tbody td:last-child')].map(cell => cell.textContent),
    colors: Object.fromEntries([...panel.querySelectorAll('[data-testid=series-icon]')].map(icon => [icon.closest('li, tr').querySelector('button:not(:has([data-testid=series-icon]))').textContent.trim(), colorOf(icon)])),
  });
  return Object.fromEntries(panels().filter(panel => panel.querySelector('.u-over')).map(panel => [panel.dataset.panel, graph(panel)]));
}

/** The icon of a dashed line has its colour in a gradient. */
const colorOf = icon => icon.style.cssText.match(/rgba?\([^)]*\)/)[0];

/** Returns the rows of tables, and the texts of other panels, that are fully visible in a window of this height. */
export function visible(pixels) {
  return panels().flatMap(panel => {
    const bottom = Math.min(pixels, box(panel).bottom);
    const isVisible = element => box(element).bottom <= bottom;
    const rows = [...panel.querySelectorAll('[role=row]')]
      .map(row => [...row.querySelectorAll('[role=gridcell]')])
      .filter(cells => cells.length > 0 && cells.every(isVisible))
      .map(cells => cells.map(cell => cell.textContent + (isCut(cell) ? '…' : '')).join(' | '));
    const texts = [...panel.querySelectorAll('[data-text]')].filter(isVisible).map(text => text.dataset.text);
    const names = panel.querySelector('.u-over') ? panel.querySelectorAll('li button, td button') : []; // a table's buttons are its pages
    const legend = [...names].filter(name => name.textContent && isVisible(name)).map(name => `${panel.dataset.panel}: ${name.textContent.trim()}`);
    return [...rows, ...texts, ...legend];
  });
}
