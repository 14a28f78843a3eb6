#pragma once

#include "analysis/causes/subject.h"
#include "drill/report.h"

#include <QObject>

#include <memory>

namespace halab::app {

class DrillPage;
class LabController;
class RunFiles;
class TemporaryFolder;
class WindowPages;

/// The drill of the cluster that is on the screen: an exercise's, one's own, or one that is watched.
class LabDrill : public QObject {
    Q_OBJECT

public:
    LabDrill(LabController& controller, WindowPages& pages, RunFiles& runs);

    void show();
    /// Of servers that run elsewhere.
    void showCopy(const QString& title, const deploy::Subject& subject);
    DrillPage* page(); ///< made when it is first asked for
    /// Its page is on the screen, or the recording of one of its findings.
    bool isShown() const;

Q_SIGNALS:
    void linkWanted(); ///< to the finding that is chosen

private:
    void open(const QString& title, Result<deploy::Subject> subject, bool isChangeable);
    bool change(const lab::drill::Cluster& before, const lab::drill::Cluster& after);
    void watch(const QByteArray& recording, const lab::drill::Finding& finding);

    LabController& m_controller;
    WindowPages& m_pages;
    RunFiles& m_runs;
    DrillPage* m_page = nullptr;
    std::shared_ptr<TemporaryFolder> m_folder; ///< of the recording that is looked at
};

} // namespace halab::app
