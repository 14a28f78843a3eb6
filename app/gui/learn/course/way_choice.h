#pragma once

#include "gui/learn/course/lab_info.h"

#include <QWidget>

class QBoxLayout;

namespace halab::app {

class TabStrip;
class WrapLabel;

/// The ways through the course to choose from, and what the chosen one takes. The choice is kept between sessions.
class WayChoice : public QWidget {
    Q_OBJECT

public:
    explicit WayChoice(QWidget* parent = nullptr);

    /// It is hidden if the course has no ways.
    void setCourse(const CourseInfo& course);
    /// The ids of the chosen way's labs; empty for the whole course.
    QStringList labs() const { return way().labs(); }
    void chooseAll();
    /// Reads the student's progress again.
    void refresh();

Q_SIGNALS:
    void changed();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    WayInfo way() const;

    CourseInfo m_course;
    QBoxLayout* m_row;
    TabStrip* m_tabs;
    WrapLabel* m_about;
};

} // namespace halab::app
