#pragma once

#include <QObject>
#include <QStringList>

namespace halab::app {

class DropNote;
class Explainer;
class LabOpener;
class ProgressFile;
class RunFiles;
class WindowPages;

/// Files that somebody chooses, or drops on the window: those of a cluster or a lab, also as a zip, a recording,
/// logs, or progress.
class FileOpener : public QObject {
    Q_OBJECT

public:
    FileOpener(WindowPages& pages, LabOpener& labs, RunFiles& runs, Explainer& explainer);

    /// Files and folders that say how Prometheus and Alertmanager are run, a lab, a recording, logs, or progress.
    void open(const QStringList& paths);
    void chooseFiles();
    void chooseFolder();
    ProgressFile& progress() const { return *m_progress; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void openDropped(const QStringList& paths);
    void showPlace();
    void offer(const QString& what);

    WindowPages& m_pages;
    LabOpener& m_labs;
    RunFiles& m_runs;
    Explainer& m_explainer;
    DropNote* m_note;
    ProgressFile* m_progress;
};

} // namespace halab::app
