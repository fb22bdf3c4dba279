package io.kubepods.oom.log;

import io.kubepods.linux.cgroup.CgroupName;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A pod's kill by the OOM handler of Talos 1.12 and later, which no counter of the kernel shows. The handler writes
 * this line, and then uses cgroup.kill (reapCg of internal/app/machined/pkg/controllers/runtime/oom.go).
 *
 * <pre>
 * [talos] Sending SIGKILL to cgroup {"component": "controller-runtime", "controller": "runtime.OOMController", "cgroup": "/sys/fs/cgroup/kubepods/…"}
 * </pre>
 *
 * <p>Any privileged process can write such a line. So only the pod's uid is taken from it, and it counts only if the pod was killed then.
 */
public record TalosKill(String podUid, long sequence, long timestampUsec) {
    private static final String START = "[talos] Sending SIGKILL to cgroup {";
    private static final Pattern LINE = Pattern.compile(Pattern.quote(START) + "[^{}]*\"cgroup\": \"([^\"]{1,512})\"}");

    static @Nullable TalosKill parse(KmsgRecord record) {
        if (!record.contains(START)) {
            return null;
        }
        Matcher line = LINE.matcher(record.text());
        CgroupName cgroup = CgroupName.ofPath(line.matches() ? line.group(1) : "");
        String uid = cgroup.role() == CgroupName.Role.POD ? cgroup.podUid() : null;
        return uid == null ? null : new TalosKill(uid, record.sequence(), record.timestampUsec());
    }
}
