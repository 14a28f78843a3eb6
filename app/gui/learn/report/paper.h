#pragma once

#include <QColor>
#include <QFont>

class QPdfWriter;

namespace halab::app {

/// Ink for paper, whatever the window looks like.
struct Paper {
    QColor ink{0x1b, 0x24, 0x30}, muted{0x5b, 0x67, 0x76}, accent{0x06, 0x41, 0x71}, line{0xdd, 0xe3, 0xea};
    QColor ok{0x04, 0x7d, 0x4c}, notification{0xaa, 0x35, 0xbf};
};

/// The window's letters in a size of their own. Without the font's fine forms: a colon between digits would be a sign
/// without a name, and missing in a text that is copied from the page.
QFont paperFont(qreal points, QFont::Weight weight = QFont::Normal);

/// Whether a text has letters that are wrong without those forms: they join, stand on others, or run to the left.
bool needsShaping(const QString& text);
/// A name that runs to the left keeps its order in a sentence, and leaves the words beside it where they are.
QString inOwnDirection(const QString& name);

/// The characters of a text that no font can print, as codes. Empty: there are none.
QString boxesOnPaper(const QString& text);
/// For characters that the others lack, until the program ends. Returns why not, or nothing.
QString addPaperFont(const QString& path);

/// A4, sharp, and with its title where programs show it.
void beginPaper(QPdfWriter& writer, const QString& title);

} // namespace halab::app
