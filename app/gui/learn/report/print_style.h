#pragma once

// Colours, fonts and page setup shared by all PDF documents.

#include <QColor>
#include <QFont>

class QPdfWriter;

namespace halab::app {

/// The colours for printed documents, independent of the theme.
struct PrintColors {
    QColor ink{0x1b, 0x24, 0x30}, muted{0x5b, 0x67, 0x76}, accent{0x06, 0x41, 0x71};
    QColor ok{0x04, 0x7d, 0x4c}, notification{0xaa, 0x35, 0xbf};
};

/// Returns the UI font at the given size, with text shaping disabled. Shaping would replace the colon in "12:30" with a
/// glyph that has no Unicode mapping. The colon would then be missing from text copied out of the PDF.
QFont printFont(qreal points, QFont::Weight weight = QFont::Normal);

/// Returns true if `text` may render incorrectly without shaping, as joining scripts, combining marks and right-to-left
/// text do.
bool needsShaping(const QString& text);
/// Wraps a right-to-left name in Unicode isolates, so that it doesn't reorder the surrounding sentence.
QString isolateRightToLeft(const QString& name);

/// Returns the first few code points in `text` that no font can print ("U+738B …"). Returns an empty string if
/// everything can be printed.
QString unprintableCodePoints(const QString& text);
/// Adds a fallback font for the rest of the process. Returns an error message, or an empty string on success.
QString addPrintFont(const QString& path);

/// Sets the A4 page size, the resolution and the document metadata.
void configurePdfWriter(QPdfWriter& writer, const QString& title);

} // namespace halab::app
