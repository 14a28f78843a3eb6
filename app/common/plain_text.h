#pragma once

// Turns untrusted text and a lab's Markdown into plain text for display. Bidirectional controls and invisible
// characters are escaped (base/display_escape.h).

#include <QString>

#include <string_view>

namespace halab::app {

/// Escapes control and invisible characters for display. Keeps line breaks.
QString sanitizeText(std::string_view text);
QString sanitizeText(const QString& text);

/// Escapes control characters, invisible characters and line breaks for display, so that a name, title or value can't
/// fake a line of our output.
QString sanitizeLine(std::string_view text);
QString sanitizeLine(const QString& text);

/// Converts a lab's Markdown to one line of plain text, without emphasis, code or list markers.
QString stripLabMarkdown(QString markdown);
/// Converts a lab's Markdown to one line of sanitized plain text.
QString labTextAsLine(std::string_view markdown);

} // namespace halab::app
