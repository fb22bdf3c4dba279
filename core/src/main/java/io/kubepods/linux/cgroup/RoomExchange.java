package io.kubepods.linux.cgroup;

import io.kubepods.model.FairShare;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Shares a full heap between namespaces. Containers of the namespace with the most make room for those of smaller ones.
 *
 * @param leaving containers to leave out
 * @param entering the parent of each container that takes their place
 */
record RoomExchange(List<Cgroup> leaving, List<Cgroup> entering) {
    /** @param container null if it is left out */
    private record Place(
            String namespace, Cgroup parent, @Nullable Cgroup container) {}

    static RoomExchange of(Cgroup root, Function<CgroupName, String> namespaceOf) {
        List<Place> places = new ArrayList<>();
        List<Place> wanted = new ArrayList<>();
        collect(root, namespaceOf, places, wanted);
        int room = places.size();
        places.addAll(wanted); // they lose a tie, so a fair state does not change
        List<Cgroup> leaving = new ArrayList<>();
        for (Place dropped : FairShare.byNamespace(Place::namespace).trim(places, room)) {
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
