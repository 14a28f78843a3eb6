#pragma once

#include "gui/learn/report/report_text.h"

#include <QByteArray>

namespace halab::app {

/// A report as a page for a browser: one file that asks for nothing else, light or dark as its reader's system, and
/// good to print.
QByteArray webPageOf(const lab::Account& account, const std::vector<ReportPicture>& pictures);

} // namespace halab::app
