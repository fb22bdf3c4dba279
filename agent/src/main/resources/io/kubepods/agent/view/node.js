// Refreshes the node's list, and adds the buttons that copy. The pages work without this script.
"use strict";

const EVERY_MILLIS = 2000;
let isPressed = false;

function isInUse(list) {
  return isPressed || list.contains(document.activeElement) || !getSelection().isCollapsed || list.querySelector(".wide").scrollLeft > 0;
}

async function refresh() {
  const list = document.getElementById("live");
  if (!document.hidden && !isInUse(list)) {
    const html = await fetch(location.href).then((response) => response.text()).catch(() => "");
    const fresh = new DOMParser().parseFromString(html, "text/html").getElementById("live");
    document.getElementById("silent").hidden = fresh != null;
    if (fresh && !isInUse(list)) list.replaceWith(fresh);
  }
  setTimeout(refresh, EVERY_MILLIS);
}

if (document.getElementById("live")) {
  addEventListener("pointerdown", () => (isPressed = true));
  for (const end of ["pointerup", "pointercancel"]) addEventListener(end, () => (isPressed = false));
  addEventListener("pageshow", () => document.forms.filter.reset()); // Back restores what was typed, which is not in the address
  setTimeout(refresh, EVERY_MILLIS);
}

for (const button of document.querySelectorAll("button.copy")) {
  button.hidden = false;
  button.addEventListener("click", () => {
    getSelection().selectAllChildren(button.parentElement.nextElementSibling);
    document.execCommand("copy"); // navigator.clipboard needs HTTPS or localhost
  });
}
