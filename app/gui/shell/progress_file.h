#pragma once

// The file that brings a student's progress to another browser or desktop (gui/learn/course/course_progress.h).

#include <QObject>

namespace halab::app {

class LabList;
class WindowPages;

class ProgressFile : public QObject {
    Q_OBJECT

public:
    ProgressFile(WindowPages& pages, const LabList& labs);

    static bool isOne(const QString& path);

    /// Asks where.
    void save();
    void saveTo(const QString& path);
    void choose();
    /// Adds what is better than here, and says what that was.
    void open(const QString& path);

private:
    QString describe(const QStringList& changed, qsizetype count) const;

    WindowPages& m_pages;
    const LabList& m_labs;
};

} // namespace halab::app
