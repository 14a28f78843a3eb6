#pragma once

#include <QObject>
#include <QStringList>

namespace halab::app {

class LabOpener;
class StoryPage;
class WindowPages;

/// Opens the story page, which explains why notifications were or were not sent. Its input is either the running lab or
/// the logs and snapshots of external Alertmanagers.
class Explainer : public QObject {
    Q_OBJECT

public:
    Explainer(WindowPages& pages, LabOpener& labs);

    /// Explains the notifications of the running lab in its bottom pane. Asks for log files instead if no lab is shown.
    void explain();
    /// Explains the logs and snapshots in `paths`, which may be files or folders.
    void openLogs(const QStringList& paths);
    void chooseLogs();
    void connectReplay(StoryPage* page); ///< Makes the replay buttons of `page` open a cluster.
    StoryPage* page(); ///< Returns the page that explains log files. Creates it on first use.

Q_SIGNALS:
    void logsRead(const QStringList& paths);

private:
    void show();

    WindowPages& m_pages;
    LabOpener& m_labs;
    StoryPage* m_page = nullptr;
};

} // namespace halab::app
