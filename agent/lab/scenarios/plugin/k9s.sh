# shellcheck shell=bash
# press_in_k9s VIEW KEY: starts k9s with our keys on a terminal, and presses KEY on the first row, which must be cart. Prints the screen.
# The current context and its namespace are wrong, so the plugin must get those of k9s.
press_in_k9s() {
  local home=/run/k9s-$1
  install -D deploy/k9s-plugins.yaml "$home/.config/k9s/plugins/k9s-plugins.yaml"
  echo 'k9s: {skipLatestRevCheck: true, apiServerTimeout: 2m, refreshRate: 10, ui: {splashless: true}}' >"$home/.config/k9s/config.yaml"
  echo "{current-context: none, contexts: [{name: \"on call's\", context: {cluster: lab, user: admin, namespace: default}}], users: [{name: admin, user: {token: lab-admin}}]}" >"$home/context.yaml"
  cat >"$home/start" <<END
stty rows 50 cols 200
export HOME=$home TERM=xterm KUBECONFIG=$home/context.yaml:$oncall
exec $share/k9s/bin/k9s --context "on call's" --namespace lab --command $1 --logFile $out/k9s.log
END
  mkfifo "$home/keys"
  socat - "EXEC:sh $home/start,pty,setsid,ctty,stderr" <>"$home/keys" >"$home/screen" &
  await shows_or_has_ended cart "$home/screen" $!
  printf %s "$2" 1<>"$home/keys"
  await shows_or_has_ended 'Press Enter' "$home/screen" $!
  kill $! || true
  cat "$home/screen"
}

shows_or_has_ended() { grep -qa "$1" "$2" || ! kill -0 "$3"; }
