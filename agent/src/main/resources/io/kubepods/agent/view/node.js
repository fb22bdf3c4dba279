// Refreshes the page every two seconds, and sorts and filters without a page load. Without this script, links and the form still work.
"use strict";

const EVERY_MILLIS = 2000;
const state = document.getElementById("state");
let paused = false;
let timer = 0;
let asked = 0;

async function show(address, asNew) {
  clearTimeout(timer);
  const own = ++asked;
  try {
    const response = await fetch(address, { headers: { Accept: "text/html" } });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (own !== asked) return; // something else has been asked for meanwhile
    const fresh = page.getElementById("live");
    if (!fresh) throw new Error("status " + response.status);
    const focused = document.activeElement && document.activeElement.getAttribute("href");
    const summary = document.activeElement?.closest("details")?.id;
    for (const open of document.querySelectorAll("details[open]")) page.getElementById(open.id)?.setAttribute("open", "");
    document.getElementById("live").replaceWith(fresh);
    if (summary) document.querySelector(`#${summary} summary`)?.focus({ preventScroll: true });
    if (focused) {
      const again = [...document.querySelectorAll("#live a")].find((a) => a.getAttribute("href") === focused);
      if (again) again.focus({ preventScroll: true });
    }
    const sort = page.querySelector("input[name=sort]");
    if (sort) document.querySelector("input[name=sort]").value = sort.value;
    if (asNew) history.pushState(null, "", address);
    say("");
  } catch (e) {
    say("The agent does not answer; what is shown is old. ");
  }
  again();
}

function say(trouble) {
  if (!state) return;
  const button = document.createElement("button");
  button.type = "button";
  button.textContent = paused ? "Resume" : "Pause";
  button.addEventListener("click", () => {
    paused = !paused;
    say("");
    again();
    state.querySelector("button").focus();
  });
  if (state.firstChild && state.textContent === trouble + button.textContent) return;
  state.replaceChildren(trouble, button);
}

function again() {
  clearTimeout(timer);
  if (!paused) timer = setTimeout(() => (document.hidden ? again() : show(location.href, false)), EVERY_MILLIS);
}

document.addEventListener("click", (event) => {
  const link = event.target.closest("#live th a[href^='?'], #live p a[href^='?']");
  if (link && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    show(new URL(link.getAttribute("href"), location.href).href, true);
  }
});

const form = document.querySelector("form");
if (form) {
  const filter = () => show("/?" + new URLSearchParams(new FormData(form)), true);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    filter();
  });
  form.addEventListener("change", filter);
}
addEventListener("popstate", () => show(location.href, false));
say("");
again();
