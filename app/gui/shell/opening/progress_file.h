#pragma once

// Saves and loads the file that transfers a student's progress to another browser or desktop (see CourseProgress).

#include <QObject>

namespace halab::app {

class LabList;
class WindowPages;

class ProgressFile : public QObject {
    Q_OBJECT

public:
    ProgressFile(WindowPages& pages, const LabList& labs);

    static bool isProgressFile(const QString& path);

    /// Asks for a file name, and saves the student's course progress to that file.
    void save();
    void saveTo(const QString& path);
    /// Asks for a progress file and loads it.
    void choose();
    /// Imports the results that are better than the local ones, and shows a summary.
    void open(const QString& path);

private:
    QString formatImportSummary(const QStringList& changedLabIds, qsizetype labsInFile) const;

    WindowPages& m_pages;
    const LabList& m_labs;
};

} // namespace halab::app
