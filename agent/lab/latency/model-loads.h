// The loads of model.c. A load has up to three kinds of work.
enum role {
  REQUEST,    // a client waits for it
  COLLECTION, // it stops all other threads, like a garbage collector
  BACKGROUND,
};

// As per_second: one arrival in a run. The option every of record-model sets its length.
enum { ONCE = -1 };

struct work {
  enum role role;
  double per_second; // below 1, the arrivals are spread evenly
  int tasks;         // in each arrival
  double spread_ms;  // of these tasks
  int steps;         // of one task
  double cpu_ms;     // of one step
  double sleep_ms;   // between two steps
};

enum { KINDS = 3 };

static const struct load {
  const char *name;
  int threads; // for requests
  struct work kinds[KINDS];
} LOADS[] = {
    // A thread for each request, which waits for three queries.
    {"web", 100, {{REQUEST, 150, 1, 0, 4, 1.5, 8}}},
    // A request lasts longer than a period.
    {"many-queries", 100, {{REQUEST, 15, 1, 0, 20, 2, 5}}},
    // Ten times the load for a second.
    {"spikes", 100, {{REQUEST, 40, 1, 0, 4, 1.5, 8}, {REQUEST, 0.15, 400, 1000, 4, 1.5, 8}}},
    {"collector", 100, {{REQUEST, 60, 1, 0, 4, 1.5, 8}, {COLLECTION, 0.35, 13, 0, 1, 25, 0}}},
    {"fan-out", 16, {{REQUEST, 1.5, 16, 0, 1, 15, 0}, {REQUEST, 30, 1, 0, 1, 1, 0}}},
    // A proxy whose workers all load a new configuration.
    {"sidecar", 16, {{REQUEST, 150, 1, 0, 2, 0.2, 10}, {REQUEST, 0.15, 16, 0, 1, 12, 0}}},
    {"event-loop", 1, {{REQUEST, 80, 1, 0, 1, 2, 0}, {REQUEST, 0.2, 1, 0, 1, 150, 0}}},
    {"compaction", 32, {{REQUEST, 50, 1, 0, 2, 1, 5}, {BACKGROUND, 0.15, 4, 0, 1, 250, 0}}},
    // An idle exporter.
    {"scraped", 16, {{REQUEST, 0.15, 6, 0, 1, 8, 0}}},
    // The rules were not tuned with the next two. Four workers scale the images of a page.
    {"thumbnails", 4, {{REQUEST, 0.6, 12, 40, 1, 30, 0}, {REQUEST, 10, 1, 0, 1, 1, 0}}},
    // A consumer gets batches of messages, and writes each to a database.
    {"consumer", 24, {{REQUEST, 0.8, 60, 20, 3, 0.8, 6}}},
    // These three have a light load, apart from one burst: a rush of requests, a parallel report, or a neighbour's.
    {"rare-rush", 100, {{REQUEST, 10, 1, 0, 2, 1.5, 8}, {REQUEST, ONCE, 200, 500, 4, 1.5, 8}}},
    {"rare-report", 32, {{REQUEST, 10, 1, 0, 2, 1.5, 8}, {REQUEST, ONCE, 8, 0, 1, 60, 0}}},
    {"steady", 100, {{REQUEST, 20, 1, 0, 4, 3, 8}}},
};
