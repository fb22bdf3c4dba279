package io.kubepods.oom;

import io.kubepods.model.Gaps;
import java.util.List;

/** Keeps the incidents that the ledger has counted. */
public interface OomRecords {
    /** The incident may lack its names. */
    void add(OomIncident incident);

    /** The newest first. */
    List<OomIncident> incidents();

    /** Says whose incidents were dropped because there were too many. */
    Gaps gaps();
}
