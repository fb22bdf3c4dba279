package io.kubepods.linux.cgroup;

import io.kubepods.model.FairShare;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A plan to share a full heap between namespaces. Containers of the namespace with the most make room for those of
 * smaller ones. For example, namespace A has all 4 places and B waits for 1. Then one of A leaves, and B's enters.
 *
 * @param leaving the containers to leave out of the tree
 * @param entering the parent of each container that takes their place
 */
record RoomExchange(List<Cgroup> leaving, List<Cgroup> entering) {
    /** One container's claim to room in the heap. {@code container} is null if it is left out of the tree. */
    private record Place(
            String namespace, Cgroup parent, @Nullable Cgroup container) {}

    /** Plans the exchange for all containers below the root. The number of containers in the tree stays the same. */
    static RoomExchange of(Cgroup root, Function<CgroupName, String> namespaceOf) {
        List<Place> places = new ArrayList<>();
        List<Place> wanted = new ArrayList<>();
        collect(root, namespaceOf, places, wanted);
        int placeCount = places.size();
        places.addAll(wanted); // last, so that they lose a tie and a fair state does not change
        List<Cgroup> leaving = new ArrayList<>();
        for (Place dropped : FairShare.byNamespace(Place::namespace).trim(places, placeCount)) {
            if (dropped.container != null) {
                leaving.add(dropped.container);
            }
        }
        List<Cgroup> entering = places.stream()
                .filter(place -> place.container == null)
                .map(Place::parent)
                .toList();
        return new RoomExchange(leaving, entering);
    }

    /** Adds the containers below a cgroup to {@code taken} if they are in the tree, and else to {@code wanted}. */
    private static void collect(
            Cgroup parent, Function<CgroupName, String> namespaceOf, List<Place> taken, List<Place> wanted) {
        for (int i = 0; i < parent.leftOut().beyondHeap(); i++) {
            wanted.add(new Place(namespaceOf.apply(parent.name()), parent, null));
        }
        for (Cgroup child : parent.children()) {
            if (child.role() == CgroupName.Role.CONTAINER) {
                taken.add(new Place(namespaceOf.apply(parent.name()), parent, child));
            } else {
                collect(child, namespaceOf, taken, wanted);
            }
        }
    }
}
