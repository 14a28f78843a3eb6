#pragma once

// Generates the body of a run report in the HTML subset that browsers and QTextDocument share. The style sheets are in
// web_page.cpp and pdf_pages.cpp.

#include "gui/learn/report/report_pictures.h"
#include "lab/recording/recording_summary.h"

#include <QString>

#include <functional>

namespace halab::app {

/// Returns the HTML that embeds a picture.
using PictureTagBuilder = std::function<QString(const ReportPicture& picture)>;

QString reportTitle(const lab::RecordingSummary& report);
QString reportBodyHtml(const lab::RecordingSummary& report, const std::vector<ReportPicture>& pictures,
    const PictureTagBuilder& pictureTag);

} // namespace halab::app
