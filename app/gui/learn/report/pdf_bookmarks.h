#pragma once

// Adds bookmarks to a PDF from QPdfWriter, which cannot write any.

#include <QByteArray>
#include <QList>
#include <QString>

namespace halab::app {

struct PdfBookmark {
    QString title;
    qsizetype page = 0; ///< Zero-based.
};

/// Appends a document outline as an incremental update (ISO 32000-1, 7.5.6 and 12.3.3). Returns `pdf` unchanged if it
/// does not have QPdfWriter's structure, or lacks one of the pages.
QByteArray addPdfBookmarks(QByteArray pdf, const QList<PdfBookmark>& bookmarks);

} // namespace halab::app
