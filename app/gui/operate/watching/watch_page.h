#pragma once

// The page for watching a running cluster. It shows the same panes as a lab, but read-only and with data from the real
// servers.

#include "gui/operate/watching/watch_link.h"
#include "running/watch.h"

#include <QStringList>
#include <QWidget>

class QLabel;

namespace halab::app {

class RunHead;
class RunPanes;
class WatchSummary;

class WatchPage : public QWidget {
    Q_OBJECT

public:
    explicit WatchPage(QWidget* parent = nullptr);
    ~WatchPage() override;

    void open(const running::WatchOptions& options);
    void leave(); ///< stops polling the servers
    void addLog(const QString& path);
    void chooseLog();
    void askForDrill(); ///< emits drillRequested() once the servers have been copied
    RunPanes* panes() const { return m_panes; }
    WatchLink& link() { return m_link; }
    WatchSummary* summary() const { return m_summary; }

Q_SIGNALS:
    void backWanted();
    void themeWanted();
    void storyWanted(const QStringList& logs); ///< explain the notifications in these log files
    void drillWanted(const QString& title, const halab::deploy::Subject& subject);
    void twinMade(const QString& folder); ///< `folder` is a lab for rehearsing failures

private:
    void fillHead();
    void show(const lab::SnapshotPtr& snapshot);
    void add(const lab::EventBatch& events);
    void showClock();
    void applyTheme();

    WatchLink m_link;
    RunHead* m_head;
    WatchSummary* m_summary;
    RunPanes* m_panes;
    QLabel* m_badge = nullptr;
    QStringList m_logs;
    bool m_isShown = false;
};

} // namespace halab::app
