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

/// Opens files that the user selects or drops on the window: cluster or lab files (also zipped), a recording, logs, or
/// saved progress.
class FileOpener : public QObject {
    Q_OBJECT

public:
    FileOpener(WindowPages& pages, LabOpener& labs, RunFiles& runs, Explainer& explainer);

    /// Detects what `paths` contain and opens them: a Prometheus and Alertmanager deployment, a lab, a recording, logs,
    /// or saved progress.
    void open(const QStringList& paths);
    void chooseFiles();
    void chooseFolder();
    ProgressFile& progress() const { return *m_progress; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void openDropped(const QStringList& paths);
    /// Makes sure that errors in opened files can be seen. Only the cluster page and the lab page show them, so this
    /// switches to the cluster page if no lab is open.
    void ensureErrorsAreVisible();
    void showDropHint(const QString& hint);

    WindowPages& m_pages;
    LabOpener& m_labs;
    RunFiles& m_runs;
    Explainer& m_explainer;
    DropNote* m_dropNote;
    ProgressFile* m_progress;
};

} // namespace halab::app
