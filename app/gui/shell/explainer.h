#pragma once

#include <QObject>
#include <QStringList>

namespace halab::app {

class LabOpener;
class StoryPage;
class WindowPages;

/// Why notifications came, or none: of the nodes that run here, or from logs and snapshots of other Alertmanagers.
class Explainer : public QObject {
    Q_OBJECT

public:
    Explainer(WindowPages& pages, LabOpener& labs);

    /// Of the lab that runs; of this group and receiver, and the notification received then, if they are named. Without
    /// a lab it asks for logs.
    void explain(const QString& group = {}, const QString& receiver = {}, const QString& received = {});
    /// Logs and snapshots, or folders with them.
    void openLogs(const QStringList& paths);
    void chooseLogs();
    StoryPage* page(); ///< made when it is first asked for

private:
    void show();

    WindowPages& m_pages;
    LabOpener& m_labs;
    StoryPage* m_page = nullptr;
};

} // namespace halab::app
