#pragma once

// Renders the topology view at the key moments of a run, as images for its report.

#include "lab/recording/recording_summary.h"

#include <QImage>
#include <QString>

#include <vector>

namespace halab::app {

struct ReportPicture {
    QString name; ///< the resource name, from pictureName()
    QString caption; ///< The time and description of the pictured event, such as "00:48.2  You stopped prometheus-2".
    QImage light, dark;
    QSize size; ///< display size; the images have a higher resolution
};

/// Renders a picture of the cluster for each decisive event in `report`, in step order. Leaves the application in the
/// light theme, so a caller with an open window must restore the previous theme.
std::vector<ReportPicture> renderReportPictures(
    const lab::Recording& recording, const lab::RecordingSummary& report, bool withDark);

/// Returns the resource name of a picture in the report. `moment` is the picture's index within `step`. Both are
/// zero-based, but the name is one-based: (2, 0) gives "picture-3-1".
QString pictureName(std::size_t step, std::size_t moment);

} // namespace halab::app
