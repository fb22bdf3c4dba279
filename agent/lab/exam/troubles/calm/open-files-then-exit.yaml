until: phase:Failed
problem: error
facts: [could not open another file, raise its hard limit]
says: [200 of at most 200 open files]
meanwhile: [open_files_near_limit]
twin: {change: {open 300: open 100}}
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [limit-files 200, open 300, sleep 30, or-exit 1]}]
