#pragma once

// What goes on around the exercises of a course day: the teacher's plan, and what everybody takes home.

#include <QObject>

namespace halab::app {

class Teaching;
class WindowPages;

class CourseDay : public QObject {
    Q_OBJECT

public:
    CourseDay(Teaching& teaching, WindowPages& pages);

    /// Asks for the plan of the day, and keeps it.
    void plan();
    /// The next exercise of the plan for the whole class, or a break.
    void beginNext();
    /// The teacher's: a certificate for each student and the report of the class, in a folder.
    void savePapers();
    /// The student's own.
    void saveCertificate();

private:
    Teaching& m_teaching;
    WindowPages& m_pages;
};

} // namespace halab::app
