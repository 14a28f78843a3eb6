#pragma once

// Generates the body of a run report in the HTML subset that browsers and QTextDocument share. The style sheets are in
// web_page.cpp and pdf_pages.cpp.

#include "gui/learn/report/report_pictures.h"
#include "lab/recording/account.h"

#include <QString>

#include <functional>

namespace halab::app {

/// Returns the HTML that embeds a picture.
using PictureTag = std::function<QString(const ReportPicture& picture)>;

QString reportTitle(const lab::Account& account);
QString reportText(const lab::Account& account, const std::vector<ReportPicture>& pictures, const PictureTag& tagOf);

} // namespace halab::app
