#include "support/hash-table.h"

#include <stdlib.h>

#include "support/fail.h"

enum { MIN_BUCKETS = 1024 };

typedef struct TableEntry {
  u64 first, second;
  struct TableEntry *next;
  void *record;
} Entry;

static Entry **bucketOf(const Table *table, u64 first, u64 second) {
  u64 state = first * 31 + second;
  return &table->buckets[draw(&state) % table->bucketCount];
}

static void insert(const Table *table, Entry *entry) {
  Entry **bucket = bucketOf(table, entry->first, entry->second);
  entry->next = *bucket;
  *bucket = entry;
}

static void enlarge(Table *table) {
  const Table old = *table;
  table->bucketCount = old.bucketCount == 0 ? MIN_BUCKETS : old.bucketCount * 4;
  table->buckets = allocate(table->bucketCount * sizeof(Entry *));
  for (size_t i = 0; i < old.bucketCount; i++) {
    for (Entry *entry = old.buckets[i], *next; entry != NULL; entry = next) {
      next = entry->next;
      insert(table, entry);
    }
  }
  free(old.buckets);
}

void *findRecord(const Table *table, u64 first, u64 second) {
  if (table->count == 0) return NULL;
  for (const Entry *entry = *bucketOf(table, first, second); entry != NULL; entry = entry->next)
    if (entry->first == first && entry->second == second) return entry->record;
  return NULL;
}

void *ensureRecord(Table *table, u64 first, u64 second, size_t size) {
  void *known = findRecord(table, first, second);
  if (known != NULL) return known;
  if (table->count++ == table->bucketCount) enlarge(table);
  Entry *entry = allocate(sizeof *entry);
  *entry = (Entry){.first = first, .second = second, .record = allocate(size)};
  insert(table, entry);
  return entry->record;
}
