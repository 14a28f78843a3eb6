#pragma once

#include "gui/learn/report/report_text.h"

#include <QByteArray>

#include <functional>

class QTextDocument;

namespace halab::app {

/// Numbered pages of A4 with a text of our own tags, which is asked for how wide it may be (96 an inch) and may add
/// pictures to the document.
using PaperText = std::function<QString(QTextDocument& document, int width)>;
QByteArray pdfPagesOf(const QString& title, const PaperText& text);

/// The report of a run.
QByteArray pdfPagesOf(const lab::Account& account, const std::vector<ReportPicture>& pictures);

} // namespace halab::app
