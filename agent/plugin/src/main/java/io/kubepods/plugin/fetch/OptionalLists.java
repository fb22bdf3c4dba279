package io.kubepods.plugin.fetch;

import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Lists objects that an answer can do without, and remembers what has failed. */
final class OptionalLists {
    final ObjectSource cluster;
    private final Map<Listing, String> failures = new LinkedHashMap<>();

    /** A resource in a namespace. {@code what} is its name under "Not checked". */
    record Listing(String what, String resource, String namespace) {}

    interface Requests {
        void send() throws IOException, InterruptedException;
    }

    OptionalLists(ObjectSource cluster) {
        this.cluster = cluster;
    }

    /** Returns the name of each failed list, with the reason in parentheses. */
    List<String> notChecked() {
        return failures.entrySet().stream()
                .map(each -> each.getKey().what + " (" + each.getValue().replaceFirst("\\.$", "") + ")")
                .distinct()
                .toList();
    }

    Events events(Listing listing, String fields, Predicate<Event> isWanted) throws InterruptedException {
        List<Event> found = new ArrayList<>();
        boolean isRead = list(
                listing,
                fields,
                json -> Stream.of(Event.of(json)).filter(isWanted).forEach(found::add));
        return isRead ? Events.of(found) : Events.UNREADABLE;
    }

    Map<String, JsonNode> byName(Listing listing, Set<String> names) throws InterruptedException {
        Map<String, JsonNode> found = new HashMap<>();
        for (String fields : cluster.announceByName(listing.resource, listing.namespace, names)) {
            list(listing, fields, object -> {
                if (names.contains(Api.name(object))) {
                    found.put(Api.name(object), object);
                }
            });
        }
        return found;
    }

    /** Passes the objects to {@code items}. Returns false if the list could not be read. */
    boolean list(Listing listing, String fields, Consumer<JsonNode> items) throws InterruptedException {
        return attempt(listing, () -> cluster.list(listing.resource, listing.namespace, "", fields, items));
    }

    /** Sends the requests, unless this listing has failed before. Returns false if it has failed, now or before. */
    boolean attempt(Listing listing, Requests requests) throws InterruptedException {
        String resource = listing.resource;
        try {
            if (!failures.containsKey(listing)) {
                requests.send();
            }
        } catch (Cluster.ForbiddenException _) {
            failures.put(listing, "you may not list " + resource.substring(resource.lastIndexOf('/') + 1));
        } catch (IOException e) {
            failures.put(listing, String.valueOf(e.getMessage()));
        }
        return !failures.containsKey(listing);
    }
}
