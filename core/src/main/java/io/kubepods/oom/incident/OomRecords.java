package io.kubepods.oom.incident;

import io.kubepods.model.Gaps;
import java.util.List;

/** Keeps the incidents that the ledger has counted. */
public interface OomRecords {
    /** Stores an incident, which may still lack the names of its pod and container. */
    void add(OomIncident incident);

    /** Returns the stored incidents, the newest first. */
    List<OomIncident> incidents();

    /** Returns the pods whose incidents were dropped because there were too many. */
    Gaps gaps();
}
