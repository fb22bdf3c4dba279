package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.LiesToTheParser;
import io.kubepods.linux.cgroup.Value;
import java.util.HashMap;
import java.util.Map;

class ProcessLimitsTest extends LiesToTheParser {
    private final LabelledNumbers limits = new LabelledNumbers(InitProcessReader.OPEN_FILES);

    /** Of Linux 6.12. */
    @Override
    protected String whole() {
        return """
            Limit                     Soft Limit           Hard Limit           Units
            Max processes             13943                13944                processes
            Max open files            1024                 1048576              files
            Max locked memory         8388608              8388609              bytes
            """;
    }

    @Override
    protected Map<String, Object> parsed(byte[] text, int length) {
        limits.parse(text, length);
        long soft = limits.get(0);
        Map<String, Object> fields = new HashMap<>();
        if (soft != Value.ABSENT) {
            fields.put("open files", soft);
        }
        return fields;
    }
}
