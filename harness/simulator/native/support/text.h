// Formatted text in a buffer of fixed size. What does not fit is cut off.
#ifndef SUPPORT_TEXT_H
#define SUPPORT_TEXT_H

typedef struct {
  char *to;
  int size, length;
} Text;

void appendText(Text *text, const char *format, ...) __attribute__((format(printf, 2, 3)));
/** Appends a JSON string, with its quotes. */
void appendQuoted(Text *text, const char *value);

#endif
