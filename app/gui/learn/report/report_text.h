#pragma once

// The words of a report, as the tags that a browser and QTextDocument both know. How it looks is said where it is used:
// web_page.h, pdf_pages.h.

#include "gui/learn/report/report_pictures.h"
#include "lab/recording/account.h"

#include <QString>

#include <functional>

namespace halab::app {

/// How a picture stands in the text.
using PictureTag = std::function<QString(const ReportPicture& picture)>;

QString reportTitle(const lab::Account& account);
QString reportText(const lab::Account& account, const std::vector<ReportPicture>& pictures, const PictureTag& tagOf);

} // namespace halab::app
