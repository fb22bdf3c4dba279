#!/bin/bash
# Runs the exam on the cluster of shared/guest.sh. The lab's README describes it.
set -eu
ln -sfn "$share/programs" /opt/programs
# A printed command runs as the user who has asked, so the cures need one who may change workloads. The gate runs without the chart.
user=$oncall
if [[ $(<"$share/cure") == true || $(<"$share/gate") == true ]]; then user=/etc/kubernetes/pki/admin.conf; fi
"$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms96m -Xmx256m -cp /opt/plugin/kubepods-exporter.jar:agent/lab/target/test-classes \
  -Dexam.gate="$(<"$share/gate")" -Dexam.cure="$(<"$share/cure")" io.kubepods.lab.exam.Examiner "$out" "$(<"$share/only")" "$user" bash -ec install_agent
