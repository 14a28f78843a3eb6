#pragma once

// Renders HTML reports as paginated PDF documents.

#include "gui/learn/report/report_text.h"

#include <QByteArray>

#include <functional>

class QTextDocument;

namespace halab::app {

/// Returns the trusted HTML for a PDF. `width` is the available width in pixels at 96 dpi. The callback may add image
/// resources to `document`.
using PdfHtmlBuilder = std::function<QString(QTextDocument& document, int width)>;
/// Renders the HTML on numbered A4 pages, with `title` in the footer.
QByteArray renderPdf(const QString& title, const PdfHtmlBuilder& buildHtml);

/// Renders the report of a run.
QByteArray renderPdf(const lab::RecordingSummary& report, const std::vector<ReportPicture>& pictures);

} // namespace halab::app
