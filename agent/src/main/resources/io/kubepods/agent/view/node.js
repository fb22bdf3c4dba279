// Refreshes the node's list, and adds the buttons that copy. The pages work without this script.
"use strict";

const EVERY_MILLIS = 2000;
const TIMEOUT_MILLIS = 10000;
const SILENT = "The agent does not answer, so the list is old.";
const PAUSED = "Paused while the list has the focus or a selection, or is scrolled sideways.";
let isPressed = false;

function isInUse(list) {
  return isPressed || list.contains(document.activeElement) || !getSelection().isCollapsed || list.querySelector(".wide").scrollLeft > 0;
}

// A stopped agent accepts connections, but never answers.
async function load() {
  const html = await fetch(location.href, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) }).then((response) => response.text()).catch(() => "");
  return new DOMParser().parseFromString(html, "text/html").getElementById("live");
}

async function refresh() {
  if (!document.hidden) {
    const fresh = await load();
    const list = document.getElementById("live");
    const isPaused = isInUse(list);
    const status = document.getElementById("status");
    const text = !fresh ? SILENT : isPaused ? PAUSED : "";
    if (status.textContent != text) status.textContent = text; // a screen reader reads each change
    status.classList.toggle("silent", !fresh);
    if (fresh && !isPaused) list.replaceWith(fresh);
  }
  setTimeout(refresh, EVERY_MILLIS);
}

if (document.getElementById("live")) {
  addEventListener("pointerdown", () => (isPressed = true));
  for (const end of ["pointerup", "pointercancel"]) addEventListener(end, () => (isPressed = false));
  addEventListener("pageshow", () => document.forms.filter.reset()); // Back restores what was typed, which is not in the address
  setTimeout(refresh, EVERY_MILLIS);
}

// navigator.clipboard needs HTTPS or localhost. A copied selection would lack the last newline.
function copy(block) {
  const setText = (event) => {
    event.clipboardData.setData("text/plain", block.textContent);
    event.preventDefault();
  };
  getSelection().selectAllChildren(block);
  addEventListener("copy", setText);
  const isCopied = document.execCommand("copy");
  removeEventListener("copy", setText);
  return isCopied;
}

for (const button of document.querySelectorAll("button.copy")) {
  button.hidden = false;
  button.addEventListener("click", () => (button.textContent = copy(button.parentElement.nextElementSibling) ? "Copied" : "Not copied"));
  for (const end of ["blur", "pointerenter"]) button.addEventListener(end, () => (button.textContent = "Copy"));
}
