#pragma once

// The page for watching a running cluster. It shows the same panes as a lab, but read-only and with data from the real
// servers.

#include "gui/operate/watching/watch_link.h"
#include "observe/watch/watch_loop.h"

#include <QStringList>
#include <QWidget>

class QLabel;

namespace halab::app {

class RunHeaderBar;
class RunPanes;
class WatchSummary;

class WatchPage : public QWidget {
    Q_OBJECT

public:
    explicit WatchPage(QWidget* parent = nullptr);
    ~WatchPage() override;

    void open(const observe::WatchOptions& options);
    void stopWatching(); ///< stops polling the servers
    void addLog(const QString& path);
    void chooseLog();
    RunPanes* panes() const { return m_panes; }
    WatchLink& link() { return m_link; }
    WatchSummary* summary() const { return m_summary; }

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();
    /// Emitted when the user asks for an explanation of the notifications in the log files `logs`.
    void storyRequested(const QStringList& logs);
    void drillRequested(const QString& title, const halab::verdict::DrillInput& input);
    /// Emitted when the watched cluster has been copied into the lab in `folder`, where the user can rehearse failures.
    void clusterCopied(const QString& folder);

private:
    void buildHeader();
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void addEvents(const lab::EventBatch& events);
    void showClock();
    void applyTheme();

    WatchLink m_link;
    RunHeaderBar* m_header;
    WatchSummary* m_summary;
    RunPanes* m_panes;
    QLabel* m_readOnlyBadge = nullptr;
    QStringList m_logPaths;
    bool m_hasSnapshot = false;
};

} // namespace halab::app
