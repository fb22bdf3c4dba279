#!/bin/bash
# Runs the exam on the cluster of shared/guest.sh. README.md describes it.
set -eu
ln -sfn "$share/programs" /opt/programs
"$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms96m -Xmx256m -cp /opt/plugin/kubepods-exporter.jar:agent/lab/target/test-classes \
  -Dexam.cure="$(<"$share/cure")" io.kubepods.lab.exam.Examiner "$out" "$(<"$share/only")" "$oncall" bash -ec install_agent
