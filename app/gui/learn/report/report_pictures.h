#pragma once

// The cluster at the decisive moments of a run, drawn as the window draws it.

#include "lab/recording/account.h"

#include <QImage>
#include <QString>

#include <vector>

namespace halab::app {

struct ReportPicture {
    QString name; ///< "picture-3", by which the report's text names it
    QString caption; ///< "00:48.2  You stopped prometheus-2"
    QImage light, dark;
    QSize size; ///< as it stands in the text; the images have more dots
};

/// A picture for each moment, in the order of the steps. Changes the theme of the application and leaves it light: for
/// a program that does nothing else.
std::vector<ReportPicture> picturesOf(const lab::Recording& recording, const lab::Account& account, bool withDark);

/// The name of the picture of a step's moment.
QString pictureName(std::size_t step, std::size_t moment);

} // namespace halab::app
