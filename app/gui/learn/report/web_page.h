#pragma once

#include "gui/learn/report/report_text.h"

#include <QByteArray>

namespace halab::app {

/// Renders a run report as a self-contained, printable HTML file that follows the reader's light or dark mode.
QByteArray renderReportWebPage(const lab::RecordingSummary& report, const std::vector<ReportPicture>& pictures);

} // namespace halab::app
