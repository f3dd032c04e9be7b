#include "support/text.h"

#include <stdarg.h>
#include <stdio.h>

void appendText(Text *text, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int room = text->size - text->length;
  const int length = vsnprintf(text->to + text->length, (size_t)room, format, arguments);
  va_end(arguments);
  text->length += length < room ? length : room - 1;
}

void appendQuoted(Text *text, const char *value) {
  appendText(text, "\"");
  for (const unsigned char *next = (const unsigned char *)value; *next != 0; next++)
    appendText(text, *next < ' ' || *next == '"' || *next == '\\' ? "\\u%04x" : "%c", *next);
  appendText(text, "\"");
}
