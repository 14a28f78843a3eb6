#pragma once

// The actions that accompany a day of teaching: the teacher's plan, the certificates and the class report.

#include <QObject>

namespace halab::app {

class Teaching;
class WindowPages;

class CourseDay : public QObject {
    Q_OBJECT

public:
    CourseDay(Teaching& teaching, WindowPages& pages);

    /// Opens the dialog for editing the day's plan, and saves the result.
    void editPlan();
    /// Starts the next item of the plan, an exercise or a break, for the whole class.
    void startNextPlanItem();
    /// Asks the teacher for a folder and saves every student's certificate and the class report in it.
    void saveClassDocuments();
    /// Lets the student save their own certificate as a PDF.
    void saveCertificate();

private:
    Teaching& m_teaching;
    WindowPages& m_pages;
};

} // namespace halab::app
