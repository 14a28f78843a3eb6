#pragma once

#include "gui/learn/course/lab_info.h"

#include <QWidget>

class QBoxLayout;

namespace halab::app {

class TabStrip;
class WrapLabel;

/// Lets the student choose a track through the course, and shows how long it takes. The choice is stored in the
/// settings.
class TrackSelector : public QWidget {
    Q_OBJECT

public:
    explicit TrackSelector(QWidget* parent = nullptr);

    /// Shows the tracks of `course`, or hides the widget if it has none.
    void setCourse(const CourseInfo& course);
    /// Returns the lab ids of the selected track, or an empty list if the whole course is selected.
    QStringList selectedLabIds() const { return selectedTrack().labIds(); }
    /// Returns the selected track, which is empty for the whole course.
    TrackInfo selectedTrack() const;
    void selectWholeCourse();
    /// Updates the description from the student's stored progress.
    void refresh();

Q_SIGNALS:
    void changed();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    CourseInfo m_course;
    QBoxLayout* m_layout;
    TabStrip* m_tabs;
    WrapLabel* m_description;
};

} // namespace halab::app
