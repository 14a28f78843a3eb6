#pragma once

#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/course/lab_info.h"

namespace halab::app {

/// The start page's tabs that select the whole course, one track or one level. The choice is stored in the settings.
class CourseFilter : public TabStrip {
    Q_OBJECT

public:
    explicit CourseFilter(QWidget* parent);

    /// Offers these tracks and restores the stored choice, without emitting a signal.
    void setTracks(const QList<TrackInfo>& tracks);
    void selectWholeCourse();
    /// Returns the selected track, or an empty one.
    TrackInfo track() const;
    /// Returns the selected level as named in lab files, or an empty string.
    QString level() const;

private:
    QList<TrackInfo> m_tracks;
};

} // namespace halab::app
