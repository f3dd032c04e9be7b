// A hash table from a pair of numbers to a record. It cannot be iterated, so its order never affects a run.
#ifndef SUPPORT_HASH_TABLE_H
#define SUPPORT_HASH_TABLE_H

#include "support/random.h"

typedef struct {
  struct TableEntry **buckets;
  size_t bucketCount, count;
} Table;

/** NULL: there is no such record. */
void *findRecord(const Table *table, u64 first, u64 second);
/** Adds a zeroed record of this size if there is none. Records never move. */
void *ensureRecord(Table *table, u64 first, u64 second, size_t size);

#endif
